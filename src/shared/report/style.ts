import { darkRules } from '../figures/look';

/** The report's inline style sheet, which needs no other file or script. Printing always uses the light theme. */
export const REPORT_STYLE = `
:root {
  color-scheme: light;
  --paper: #ffffff; --ink: #161920; --soft: #525b6b; --line: #dfe3e9; --rule: #161920; --tint: #f5f6f8; --good: #0b7553; --warn: #8a5300; --bad: #b42a1f;
  --serif: Charter, 'Bitstream Charter', 'Iowan Old Style', 'Source Serif 4', 'Noto Serif', Cambria, Georgia, 'Liberation Serif', 'DejaVu Serif', serif;
  --sans: Inter, 'Helvetica Neue', Helvetica, Arial, 'Liberation Sans', 'DejaVu Sans', sans-serif;
  --mono: 'JetBrains Mono', 'SF Mono', Menlo, Consolas, 'Liberation Mono', 'DejaVu Sans Mono', monospace;
}
* { box-sizing: border-box; }
html { background: var(--paper); -webkit-text-size-adjust: 100%; }
body { margin: 0 auto; padding: 56px 24px 72px; max-width: 768px; color: var(--ink); font: 16px/1.55 var(--serif); font-variant-numeric: tabular-nums; counter-reset: figure table; }
header { padding-bottom: 18px; border-bottom: 2px solid var(--rule); }
header .kicker { margin: 0; color: var(--soft); font: 500 12px/1.4 var(--sans); letter-spacing: 0.02em; }
h1 { margin: 10px 0 8px; font-size: 33px; font-weight: 700; line-height: 1.16; letter-spacing: -0.012em; text-wrap: balance; overflow-wrap: anywhere; }
header .about { margin: 0; font-size: 17.5px; line-height: 1.45; color: var(--soft); text-wrap: pretty; }
header .tags { margin-top: 8px; }
.remark { margin: 12px 0 0; white-space: pre-line; overflow-wrap: anywhere; }
h2 { margin: 44px 0 10px; font-size: 21px; line-height: 1.25; letter-spacing: -0.006em; break-after: avoid; }
p { margin: 0 0 12px; text-wrap: pretty; orphans: 3; widows: 3; }
.soft, small { color: var(--soft); }
.strong { font-weight: 700; }
.good { color: var(--good); }
.warn { color: var(--warn); }
.bad { color: var(--bad); }
p > .soft { display: block; font-size: 0.88em; }
small { font-size: 0.88em; font-weight: 400; }
section, .lead { overflow-wrap: break-word; }
h3 { margin: 20px 0 4px; font: 600 14px/1.4 var(--sans); break-after: avoid; }
li { margin-bottom: 6px; }
header + * { margin-top: 26px !important; }
.lead { font-size: 17.5px; line-height: 1.5; }
dd { margin: 0; }
.figures { display: grid; grid-template-columns: repeat(3, 1fr); margin: 0 0 22px; font: 12.5px/1.5 var(--sans); }
.figures > div + div { margin-left: 18px; padding-left: 18px; border-left: 1px solid var(--line); }
.figures dt { color: var(--soft); font-weight: 500; }
.figures dd > span { display: block; margin: 6px 0 4px; font-size: 34px; font-weight: 600; line-height: 1.1; letter-spacing: -0.025em; }
.figures small { font-size: inherit; }
.facts { margin: 10px 0 16px; font: 13px/1.45 var(--sans); }
.facts > div { display: grid; grid-template-columns: 180px minmax(0, 1fr); gap: 14px; padding: 5px 0; border-top: 1px solid var(--line); break-inside: avoid; }
.facts dt { font-weight: 500; }
.facts .minor dt { padding-left: 14px; font-weight: 400; }
figure { margin: 18px 0 22px; break-inside: avoid; }
figure svg { display: block; width: 100%; height: auto; }
figcaption { margin-top: 8px; color: var(--soft); font: 13px/1.5 var(--sans); }
figcaption::before { counter-increment: figure; content: 'Figure ' counter(figure) '. '; color: var(--ink); font-weight: 600; }
.wide { overflow-x: auto; break-inside: avoid; margin: 16px 0 20px; }
table { width: 100%; border-collapse: collapse; border-top: 1.5px solid var(--rule); border-bottom: 1.5px solid var(--rule); font: 13px/1.45 var(--sans); }
caption { padding-bottom: 7px; text-align: left; color: var(--soft); }
caption::before { counter-increment: table; content: 'Table ' counter(table) '. '; color: var(--ink); font-weight: 600; }
th, td { padding: 5px 14px 5px 0; text-align: left; vertical-align: baseline; }
th:last-child, td:last-child { padding-right: 0; }
thead th:first-child { white-space: nowrap; }
thead th { border-bottom: 1px solid var(--rule); font-weight: 600; }
thead:not(:has(th:not(:empty))) { display: none; }
tbody tr + tr > * { border-top: 1px solid var(--line); }
tbody th { width: 1%; padding-right: 28px; font-weight: 500; white-space: nowrap; }
.numbers th + th, .numbers td { text-align: right; }
.numbers td { white-space: nowrap; }
table:has(th:nth-child(7)) :is(th, td) { white-space: normal; }
table:has(th:nth-child(7)) :is(th, td):not(:last-child) { padding-right: 8px; }
table:has(th:nth-child(7)) thead th { max-width: 9em; }
table:has(th:nth-child(7)):not(.long) tbody th { width: auto; white-space: nowrap; }
table:has(th:nth-child(8)) { font-size: 11px; }
table small { display: block; }
.long tbody th { width: 30%; white-space: normal; overflow-wrap: anywhere; }
pre { margin: 10px 0 16px; padding: 12px 14px; background: var(--tint); border-radius: 4px; font: 12px/1.55 var(--mono); white-space: pre-wrap; overflow-wrap: anywhere; }
pre .soft { display: block; }
details > summary { cursor: pointer; font: 500 13px/1.5 var(--sans); }
footer { margin-top: 44px; padding-top: 12px; border-top: 1px solid var(--line); color: var(--soft); font: 12px/1.5 var(--sans); }
@media (max-width: 640px) {
  body { padding-top: 32px; }
  .figures { grid-template-columns: 1fr; gap: 16px; }
  .figures > div + div { margin: 0; padding: 0; border: 0; }
  .facts > div { grid-template-columns: 2fr 3fr; }
}
@media screen and (prefers-color-scheme: dark) {
  :root { color-scheme: dark; --paper: #14171c; --ink: #eceef2; --soft: #a9b1be; --line: #2b313b; --rule: #69727f; --tint: #1c2027; --good: #4bcb9c; --warn: #eeb65a; --bad: #ff8f80; }
  ${darkRules('figure').replaceAll('\n', '\n  ')}
}
@page { margin: 17mm 17mm 19mm; @bottom-right { content: counter(page) ' / ' counter(pages); font: 9pt sans-serif; color: #525b6b; } }
@media print {
  body { max-width: none; padding: 0; font-size: 10.5pt; line-height: 1.45; }
  h1 { font-size: 18pt; }
  header .about, .lead { font-size: 11.5pt; }
  h2 { margin-top: 22pt; font-size: 14pt; }
  table, figcaption, .figures, .facts { font-size: 8.8pt; }
  pre { padding: 8pt; border: 1px solid var(--line); background: none; font-size: 8pt; }
  .wide { overflow: visible; }
  .wide:has(tr:nth-child(13)) { break-inside: auto; }
  tr { break-inside: avoid; }
  details::details-content { content-visibility: visible; }
  body > .wide { margin: 8pt 0; }
  body > .wide .long tbody th { width: auto; }
  body > .wide :is(th, td) { padding-block: 2pt; }
  body > figure { margin: 8pt 0; }
  body > figure svg { max-height: 68mm; }
}
`;
