import { withoutEmphasis } from '../../../shared/basics/table';

/** Matches a table row with borders, or a row of TiDB's SHOW CONFIG in batch or CSV format. */
const ROW = /^[ \t]*(?:[|│].*[|│]|"?(?:tikv|pd|tidb|tiflash)"?[ \t,;|]+"?[\w.-]+:\d+)/;
/** A row that the mysql client prints vertically (`\G`). */
const VERTICAL_ROW =
  /^(?:[ \t]*Type: (\w+)[ \t]*\n[ \t]*Instance: (\S+)[ \t]*\n)?[ \t]*Name: (\S+)[ \t]*\n[ \t]*Value: (.*)$/gm;

interface Row {
  /** The row as `name = value`. */
  readonly line: string;
  /** The server that the row is about, if the table has the columns of SHOW CONFIG. */
  readonly instance: { readonly type: string; readonly name: string } | undefined;
}

/** Returns the rows of a table whose last two columns are name and value, and the text's remaining lines. */
export function tableRows(text: string): { readonly rows: readonly Row[]; readonly rest: string } {
  const rows: Row[] = [];
  const rest: string[] = [];
  for (const line of text.replaceAll(VERTICAL_ROW, '| $1 | $2 | $3 | $4 |').split('\n')) {
    const separator = /[|│]/.test(line) ? /[|│]/ : /[\s,;]/;
    const cells = ROW.test(line)
      ? line.split(separator).map((cell) => withoutEmphasis(cell).replaceAll(/["`]/g, '').trim())
      : [];
    const filled = cells.filter((cell) => cell !== '');
    const [name = '', value] = filled.slice(-2);
    const [type = '', address = ''] = filled;
    const instance = filled.length === 4 && /:\d+$/.test(address) ? { type, name: address } : undefined;
    if (value === undefined || !/^[a-z][\w.-]*$/i.test(name)) rest.push(line);
    // TiFlash repeats TiKV's names for its learners, which do not vote.
    else if (!name.startsWith('raftstore-proxy.')) rows.push({ line: `${name} = ${value}`, instance });
  }
  return { rows, rest: rest.join('\n') };
}
