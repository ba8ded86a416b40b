import { keyCap } from '../actions/action';

/** Keyboard shortcuts that apply only in one part of the UI, for display in the shortcuts dialog. */
export const PLACE_KEYS: readonly {
  readonly place: string;
  readonly keys: readonly { readonly caps: readonly string[]; readonly does: string }[];
}[] = [
  {
    place: 'In a lesson’s question',
    keys: [{ caps: ['1', '2', '3', '4'], does: 'Choose an answer' }],
  },
  {
    place: 'In the logs (reach them with Tab)',
    keys: [
      { caps: ['←', '→'], does: 'Previous entry, next entry' },
      { caps: ['↑', '↓'], does: 'Same index in the log above or below' },
      { caps: ['PgUp', 'PgDn'], does: 'Previous page, next page' },
      { caps: ['Home', 'End'], does: 'First entry, newest entries' },
      { caps: ['Enter'], does: 'Show which nodes have stored the entry' },
    ],
  },
  {
    place: 'In the list of runs',
    keys: [
      { caps: ['↑', '↓'], does: 'Previous run, next run' },
      { caps: ['Home', 'End'], does: 'First run, last run' },
    ],
  },
  {
    place: 'In the client command',
    keys: [
      { caps: ['Enter'], does: 'Send it' },
      { caps: ['↑', '↓'], does: 'Command history' },
    ],
  },
  {
    place: 'In the manual',
    keys: [
      { caps: [keyCap('mod+f')], does: 'Search' },
      { caps: ['Enter'], does: 'Next match' },
    ],
  },
  {
    place: 'In a timeline',
    keys: [
      { caps: [',', '.'], does: 'Previous event, next event' },
      { caps: ['F'], does: 'Next failed term' },
      { caps: ['PgUp', 'PgDn'], does: 'Previous or next trial or election' },
      { caps: ['←', '→'], does: 'Earlier, later' },
      { caps: ['+', '−', '0'], does: 'Zoom in, zoom out, show all' },
    ],
  },
  {
    place: 'In heatmaps, line charts and trace events',
    keys: [
      { caps: ['←', '→', '↑', '↓'], does: 'Adjacent value or event' },
      { caps: ['Enter'], does: 'Open the trials of a value' },
    ],
  },
];
