/** A row with borders, or one of TiDB's SHOW CONFIG in batch mode or as CSV. */
const ROW = /^[ \t]*(?:[|│].*[|│]|"?(?:tikv|pd|tidb|tiflash)"?[ \t,;|]+"?[\w.-]+:\d+)/;
/** A row that the mysql client prints vertically (`\G`). */
const VERTICAL_ROW = /^[ \t]*Name: (\S+)[ \t]*\n[ \t]*Value: (.*)$/gm;

/**
 * A table whose last two columns are a name and a value, as one section per row, so that servers that differ are noticed.
 * The remaining lines are one more section. Null if the text has no such rows.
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
