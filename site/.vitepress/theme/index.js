// The default theme of VitePress, with the component that draws the `mermaid` blocks of the pages.
// The build copies Mermaid as one finished file, because bundling it takes long. Only pages with a diagram load it.
import mermaidAddress from '@mermaid-js/tiny/dist/mermaid.tiny.js?url'
import { useData } from 'vitepress'
import DefaultTheme from 'vitepress/theme'
import { h, onMounted, ref, watch } from 'vue'
// oxlint-disable-next-line import/no-unassigned-import -- Vite adds an imported style sheet to the site
import './diagram.css'

/** The less width a diagram needs, the larger its text is in the column of the page. */
const NARROW = { width: 100, actorMargin: 20 }

let loading
let drawings = 0

function loadMermaid() {
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement('script')
    script.src = mermaidAddress
    script.addEventListener('load', () => resolve(globalThis.mermaid))
    script.addEventListener('error', () => reject(new Error(`${mermaidAddress} did not load`)))
    document.head.append(script)
  })
  return loading
}

/** Shows the source of a diagram until Mermaid has drawn it, and draws it again when the colours of the site change. */
const MermaidDiagram = {
  props: ['encoded'],
  setup({ encoded }) {
    const source = decodeURIComponent(encoded)
    const { isDark } = useData()
    const svg = ref()
    async function draw() {
      const mermaid = await loadMermaid()
      mermaid.initialize({
        startOnLoad: false,
        theme: isDark.value ? 'dark' : 'default',
        sequence: NARROW,
      })
      svg.value = (await mermaid.render(`diagram-${drawings++}`, source)).svg
    }
    onMounted(draw)
    watch(isDark, draw)
    return () =>
      svg.value === undefined
        ? h('pre', { class: 'diagram' }, source)
        : h('div', { class: 'diagram', innerHTML: svg.value })
  },
}

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => app.component('MermaidDiagram', MermaidDiagram),
}
