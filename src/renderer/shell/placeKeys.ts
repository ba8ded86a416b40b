/** Keys that mean something only in one place of the window, for the list of all keys. */
export const PLACE_KEYS: readonly {
  readonly place: string;
  readonly keys: readonly { readonly caps: readonly string[]; readonly does: string }[];
}[] = [
  {
    place: 'In the logs (Tab leads there)',
    keys: [
      { caps: ['←', '→'], does: 'Previous entry, next entry' },
      { caps: ['↑', '↓'], does: 'The same entry in the log above, or below' },
      { caps: ['PgUp', 'PgDn'], does: 'A page of entries back, a page on' },
      { caps: ['Home', 'End'], does: 'The first entry, the newest ones' },
      { caps: ['Enter'], does: 'Who has the entry on disk, and since when' },
    ],
  },
  {
    place: 'In a client’s command',
    keys: [
      { caps: ['Enter'], does: 'Send it' },
      { caps: ['↑', '↓'], does: 'Earlier commands, later ones' },
    ],
  },
  {
    place: 'In a timeline',
    keys: [
      { caps: [',', '.'], does: 'Previous event, next event' },
      { caps: ['F'], does: 'The next failed term' },
      { caps: ['PgUp', 'PgDn'], does: 'Previous trial or election, next one' },
      { caps: ['←', '→'], does: 'Earlier, later' },
      { caps: ['+', '−', '0'], does: 'Zoom in, zoom out, show all of it' },
    ],
  },
  {
    place: 'In maps, lines and events of a trace',
    keys: [
      { caps: ['←', '→', '↑', '↓'], does: 'The value or event beside it' },
      { caps: ['Enter'], does: 'The trials of a value' },
    ],
  },
];
