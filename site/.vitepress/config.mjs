// The settings of VitePress. `scripts/docs/site/write-pages.ts` writes its sources.
import { readFileSync } from 'node:fs'

const sidebars = JSON.parse(
  readFileSync(new URL('../pages/sidebars.json', import.meta.url), 'utf8'),
)
// TypeDoc writes these pages. The target keeps the router from handling the link.
const api = { text: 'API', link: '/api/index.html', target: '_self' }

/** The anchors of GitHub, which the links in the pages use. */
const slugify = (heading) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{Nd}\p{Pc} -]/gu, '')
    .replaceAll(' ', '-')

/**
 * Chinese has no spaces, so its text becomes overlapping pairs of characters. That finds terms which no dictionary has.
 * VitePress sends the source of this function to the browser: it cannot use other names of this file.
 */
function tokenize(text) {
  const runs = text.match(/\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu) ?? []
  return runs.flatMap((run) =>
    /^\p{sc=Han}{2}/u.test(run)
      ? Array.from({ length: run.length - 1 }, (_, index) => run.slice(index, index + 2))
      : run,
  )
}

const CHINESE = /[\p{sc=Han}，。；：、（）]/u

const chineseSearch = {
  button: { buttonText: '搜索', buttonAriaLabel: '搜索' },
  modal: {
    displayDetails: '显示详情',
    resetButtonTitle: '清除',
    backButtonTitle: '关闭',
    noResultsText: '没有找到',
    footer: { selectText: '选择', navigateText: '切换', closeText: '关闭' },
  },
}

export default {
  title: 'bcos-ts',
  description: 'FISCO BCOS 2.x in TypeScript',
  base: process.env.BCOS_TS_SITE_BASE ?? '/',
  srcDir: 'pages',
  outDir: 'dist',
  metaChunk: true,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // The search index is one large file, which loads on the first search.
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  markdown: {
    // The pages are plain Markdown: angle brackets and braces in them are text.
    html: false,
    attrs: { disable: true },
    anchor: { slugify },
    config(markdown) {
      // A line break between Chinese characters is no space.
      markdown.renderer.rules.softbreak = (tokens, index) =>
        CHINESE.test(tokens[index - 1].content.at(-1) ?? '') &&
        CHINESE.test(tokens[index + 1]?.content[0] ?? '')
          ? ''
          : '\n'
      markdown.renderer.rules.code_inline = (tokens, index) =>
        `<code v-pre>${markdown.utils.escapeHtml(tokens[index].content)}</code>`
      // GitHub draws `mermaid` blocks itself. Here a component of `theme/index.js` does.
      const { fence } = markdown.renderer.rules
      markdown.renderer.rules.fence = (tokens, index, ...rest) =>
        tokens[index].info === 'mermaid'
          ? `<MermaidDiagram encoded="${encodeURIComponent(tokens[index].content)}" />`
          : fence(tokens, index, ...rest)
    },
  },
  themeConfig: {
    // Not every page has a translation. Those that do link to it.
    i18nRouting: false,
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: { options: { tokenize }, searchOptions: { combineWith: 'AND', fuzzy: false } },
        locales: { zh: { translations: chineseSearch } },
      },
    },
  },
  locales: {
    root: {
      label: 'English',
      lang: 'en',
      themeConfig: {
        sidebar: sidebars.english,
        nav: [
          { text: 'Get started', link: '/guides/getting-started' },
          { text: 'Contents', link: '/contents' },
          { text: 'Errors', link: '/reference/errors' },
          api,
        ],
      },
    },
    zh: {
      label: '简体中文',
      lang: 'zh-CN',
      themeConfig: {
        sidebar: sidebars.chinese,
        nav: [
          { text: '快速开始', link: '/zh/guides/getting-started' },
          { text: '目录', link: '/zh/contents' },
          { text: '错误码', link: '/reference/errors' },
          api,
        ],
        outline: { label: '本页目录' },
        docFooter: { prev: '上一页', next: '下一页' },
        sidebarMenuLabel: '目录',
        returnToTopLabel: '回到顶部',
        darkModeSwitchLabel: '外观',
        langMenuLabel: '语言',
      },
    },
  },
}
