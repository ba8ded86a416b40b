const OPEN = '## Unreleased';

/**
 * The changelog with its open part named after a release, and an empty one above it.
 *
 * @param {string} text
 * @param {string} version
 * @param {string} day `2026-12-21`
 * @throws Error when nothing is written down of this release
 */
export function closeChangelog(text, version, day) {
  const notes = notesOf(text, 'Unreleased');
  if (notes === null || notes === '') {
    throw new Error(`CHANGELOG.md has nothing under "${OPEN}": describe there what is new in ${version}.`);
  }
  return text.replace(OPEN, `${OPEN}\n\n## ${version} (${day})`);
}

/**
 * What the changelog says of one version, without its heading; null when that is not there.
 *
 * @param {string} text
 * @param {string} version
 */
export function notesOf(text, version) {
  const lines = text.split('\n');
  const from = lines.findIndex((line) => line === `## ${version}` || line.startsWith(`## ${version} (`));
  if (from < 0) return null;
  const to = lines.findIndex((line, i) => i > from && line.startsWith('## '));
  return lines
    .slice(from + 1, to < 0 ? undefined : to)
    .join('\n')
    .trim();
}
