/** The icons as SVG paths on a square of 16, by the title of their page. */
const PATHS = {
  overview: 'M2 7.5 8 2l6 5.5V14h-4v-4H6v4H2z',
  desk: 'M1.5 5h13v8.5h-13zM5.5 5V2.5h5V5M1.5 9h13M8 8v2',
  review: 'M1 8c3.5-6 10.5-6 14 0-3.5 6-10.5 6-14 0zM8 6a2 2 0 1 0 .01 0',
  assetsAndRule: 'M8 1.5l5.5 2v4c0 3.5-2.5 6-5.5 7-3-1-5.5-3.5-5.5-7v-4zM5.5 8l2 2 3-4',
  upkeep: 'M2.5 4c0-2.7 11-2.7 11 0s-11 2.7-11 0v8c0 2.7 11 2.7 11 0V4M2.5 8c0 2.7 11 2.7 11 0',
  assets: 'M1.5 4h13v8h-13zM8 6.3a1.7 1.7 0 1 0 .01 0M4 8h.01M12 8h.01',
  transactions: 'M2 5h12l-3-3M14 11H2l3 3',
  documentsPage: 'M1.5 3.5h13v9h-13zM1.5 4 8 9l6.5-5',
  audit: 'M7 2a5 5 0 1 0 .01 0M10.6 10.6 14 14M5 7l1.5 1.5L9 5.7',
  inbox: 'M1.5 9l2-6.5h9l2 6.5v4.5h-13zM1.5 9h4l1 2h3l1-2h4',
  alliance: 'M2 6l6-4 6 4zM4 8.5v3M8 8.5v3M12 8.5v3M2 14h12',
  accounts: 'M8 2a2.8 2.8 0 1 0 .01 0M2.5 14c0-5.3 11-5.3 11 0',
  contracts: 'M3 1.5h7l3 3v10H3zM5.5 8h5M5.5 11h5',
  tables: 'M2 2.5h12v11H2zM2 6h12M2 10h12M6.5 6v7.5',
  blocks: 'M8 1.5l6 3v7l-6 3-6-3v-7zM2 4.5l6 3 6-3M8 7.5v7',
  nodes: 'M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1',
  performance: 'M2 2v12h12M5 10l3-4 2.5 2L14 3.5',
  problems: 'M8 2l6.5 12h-13zM8 6.5v3M8 11.8h.01',
  consoleSettings: 'M2 4h12M2 8h12M2 12h12M5 2.5v3M11 6.5v3M7 10.5v3',
  pages: 'M2 4h12M2 8h12M2 12h12',
}

export type IconName = keyof typeof PATHS

export function Icon({ name }: { readonly name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  )
}
