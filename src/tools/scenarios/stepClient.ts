import type { NodeId } from '../../shared/basics/ids';
import type { Operation } from '../../shared/cluster/clientCommand';
import type { ClientStatus } from '../../shared/scenario/expectation';
import { encodeCommand } from '../../node/kv/command';
import type { SteppedCluster } from './steppedCluster';

/** Beyond those of a cluster's own clients. */
const FIRST_CLIENT_ID = 3_000_000;

export interface SentCommand {
  readonly name: string | null;
  readonly operation: Operation;
  status: ClientStatus;
}

/**
 * A scenario's clients. Unlike real ones they send each command once: it is to be seen what becomes of that very entry.
 * They only follow a redirect, as a node that does not lead has put nothing into its log.
 */
export class StepClients {
  readonly sent: SentCommand[] = [];
  readonly #cluster: SteppedCluster;
  readonly #onChange: () => void;

  constructor(cluster: SteppedCluster, onChange: () => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
  }

  /** The answer may take as long as the scenario. */
  send(operation: Operation, node: NodeId, name: string | null): void {
    const command: SentCommand = { name, operation, status: 'waiting' };
    const stamp = { clientId: FIRST_CLIENT_ID + this.sent.length, sequence: 1 };
    this.sent.push(command);
    const bytes = encodeCommand(
      operation.type === 'set' ? { ...operation, ...stamp, type: 'put' } : { ...operation, ...stamp },
    );
    void this.#ask(node, bytes).then((status) => {
      command.status = status;
      this.#onChange();
    });
    this.#onChange();
  }

  async #ask(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<ClientStatus> {
    const outcome = await this.#cluster.request(node, command);
    if (outcome === null) return 'unknown';
    if (outcome.ok) return 'committed';
    if (outcome.reason === 'lost') return 'unknown';
    const { leader } = outcome;
    return outcome.reason === 'notLeader' && leader !== null && leader !== node
      ? this.#ask(leader, command)
      : 'refused';
  }
}
