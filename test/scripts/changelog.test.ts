import { expect, it } from 'vitest';
import { closeChangelog, notesOf } from '../../scripts/lib/changelog.mjs';

const LOG = '# Changelog\n\n## Unreleased\n\n### New\n\n- A lamp.\n\n## 0.1.0\n\n- A lab.\n';

it('a release takes over the changelog’s Unreleased section and leaves an empty one above', () => {
  const closed = closeChangelog(LOG, '0.2.0', '2026-12-21');
  expect(closed).toContain('## Unreleased\n\n## 0.2.0 (2026-12-21)\n\n### New\n');
  expect(notesOf(closed, '0.2.0')).toBe('### New\n\n- A lamp.');
  expect(notesOf(closed, '0.1.0')).toBe('- A lab.');
  expect(notesOf(closed, '0.2')).toBeNull();
});

it('a release is refused if the Unreleased section is empty', () => {
  const closed = closeChangelog(LOG, '0.2.0', '2026-12-21');
  expect(() => closeChangelog(closed, '0.3.0', '2026-12-22')).toThrow('nothing under "## Unreleased"');
});
