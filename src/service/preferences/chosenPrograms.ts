import { findProgram, type Program } from '../../lab/systems/program';
import { ADAPTERS } from '../../lab/systems/systemSpawner';
import { messageOf } from '../../shared/basics/errors';
import { measuredSystemSchema, type MeasuredSystem } from '../../shared/cluster/wantedCluster';
import type { LabApi } from '../../shared/contract/calls';
import { ProgramError, type ProgramChoice, type ProgramStatus } from '../../shared/contract/programs';
import type { ProgramStorage } from './programsFile';
import { absolutePathOf } from './typedPath';

/**
 * Locates a system's program.
 *
 * @param chosen path chosen by the user; if undefined, the PATH is searched
 * @throws ProgramError if no usable program is found
 */
export async function requireProgram(system: MeasuredSystem, chosen: string | undefined): Promise<Program> {
  try {
    return await findProgram(ADAPTERS[system], chosen, 'choose its file');
  } catch (error) {
    throw new ProgramError(system, messageOf(error));
  }
}

export class ChosenPrograms {
  readonly calls: Pick<LabApi, 'programs' | 'chooseProgram'> = {
    programs: () => this.list(),
    chooseProgram: (choice) => this.choose(choice),
  };

  /** @param requireNoneWaiting throws while a sweep is queued, since that has already recorded its program's version */
  constructor(
    private readonly storage: ProgramStorage,
    private readonly requireNoneWaiting: () => void,
  ) {}

  private async list(): Promise<ProgramStatus[]> {
    const programs = await this.storage.read();
    return Promise.all(measuredSystemSchema.options.map((system) => statusOf(system, programs[system])));
  }

  private async choose({ system, path }: ProgramChoice): Promise<ProgramStatus> {
    this.requireNoneWaiting();
    const found = path === null ? null : await requireProgram(system, absolutePathOf(path));
    await this.storage.update({ [system]: found?.path });
    return found === null ? statusOf(system, undefined) : { system, chosen: found.path, ...found };
  }
}

async function statusOf(system: MeasuredSystem, chosen: string | undefined): Promise<ProgramStatus> {
  const found = await requireProgram(system, chosen).catch((error: unknown) => ({
    problem: messageOf(error),
  }));
  return { system, chosen: chosen ?? null, ...found };
}
