/** Matches a table row with borders, or a row of TiDB's SHOW CONFIG in batch or CSV format. */
const ROW = /^[ \t]*(?:[|│].*[|│]|"?(?:tikv|pd|tidb|tiflash)"?[ \t,;|]+"?[\w.-]+:\d+)/;
/** A row that the mysql client prints vertically (`\G`). */
const VERTICAL_ROW = /^[ \t]*Name: (\S+)[ \t]*\n[ \t]*Value: (.*)$/gm;

/**
 * Splits a table whose last two columns are name and value into one section per row, so that servers with different
 * values are detected. The remaining lines form a final section. Returns null if there are no such rows.
 */
export function tableSections(text: string): readonly string[] | null {
  const rows: string[] = [];
  const rest: string[] = [];
  for (const line of text.replaceAll(VERTICAL_ROW, '| $1 | $2 |').split('\n')) {
    const separator = /[|│]/.test(line) ? /[|│]/ : /[\s,;]/;
    const cells = ROW.test(line)
      ? line.split(separator).map((cell) => cell.replaceAll(/["`]/g, '').trim())
      : [];
    const [name = '', value] = cells.filter((cell) => cell !== '').slice(-2);
    if (value === undefined || !/^[a-z][\w.-]*$/i.test(name)) rest.push(line);
    // TiFlash repeats TiKV's names for its learners, which do not vote.
    else if (!name.startsWith('raftstore-proxy.')) rows.push(`${name} = ${value}`);
  }
  return rows.length === 0 ? null : [...rows, rest.join('\n')];
}
