import type { DiagnoseSettings, Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { readFindings } from '../diagnosis/readFindings';
import { isOwnExport } from './ownExports';
import { remedyFor } from './remedy';

type ReadArguments = Parameters<typeof readFindings>;

export type LogSources = ReadArguments[0];
export type DiagnoseOptions = DiagnoseSettings & NonNullable<ReadArguments[1]>;

/** Reads logs, then advises. @throws LabError as `readFindings`; `bad-argument` if `present` cannot be read */
export async function diagnose(sources: LogSources, options: DiagnoseOptions = {}): Promise<Diagnosis> {
  const exports: string[] = [];
  async function* withoutExports() {
    for await (const { name, chunks } of sources) {
      const rest = chunks[Symbol.asyncIterator]();
      const first = await rest.next();
      if (first.done !== true && isOwnExport(first.value)) {
        exports.push(name);
        await rest.return?.();
      } else yield { name, chunks: resumed(first, rest) };
    }
  }
  const { findings, otherFiles } = await readFindings(withoutExports(), options);
  const remedy = remedyFor(findings, otherFiles, options);
  const skipped = exports.map((name) => ({ name, usedAs: null, detail: 'It was written by Raft Lab.' }));
  return { ...findings, remedy: { ...remedy, otherFiles: [...remedy.otherFiles, ...skipped] } };
}

async function* resumed(
  first: IteratorResult<Uint8Array>,
  rest: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  try {
    for (let next = first; next.done !== true; next = await rest.next()) yield next.value;
  } finally {
    await rest.return?.();
  }
}
