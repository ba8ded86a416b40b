import { join } from 'node:path';
import { z } from 'zod';
import { plainLine } from '../../shared/basics/plainLine';
import { labelsSchema } from '../../shared/results/labels';
import { editFile } from './editFile';
import { RUN_FILES } from './folder';
import { formatJson, readJson } from './jsonFile';
import { writeWhole } from './wholeFile';

const text = z.string().transform(plainLine);
/** Schema of about.json: the user's labels for a run or sweep and, for an imported run, its source. */
const aboutSchema = z.object({
  format: z.literal(1),
  ...labelsSchema.shape,
  imported: z.object({ fileName: text, runId: text, sweepId: text.optional() }).nullable().default(null),
});
type About = Omit<z.infer<typeof aboutSchema>, 'format'>;

const NOTHING_SAID: About = { tags: [], note: '', pinned: false, imported: null };

/** Reads about.json. Returns empty labels if the file is missing or damaged, since the results are still valid. */
export async function readAbout(folder: string): Promise<About> {
  const about = await readJson(join(folder, RUN_FILES.about), aboutSchema);
  return typeof about === 'string' ? NOTHING_SAID : about;
}

/**
 * Updates the given fields of about.json and keeps the others, even if several processes write concurrently.
 *
 * @throws LabError `io`
 */
export async function writeAbout(folder: string, change: Partial<About>): Promise<void> {
  const path = join(folder, RUN_FILES.about);
  await editFile(path, async () => {
    await writeWhole(path, formatJson({ ...(await readAbout(folder)), ...change, format: 1 }));
  });
}
