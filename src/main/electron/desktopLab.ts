import type { Cluster } from '../../lab/cluster/cluster';
import type { JobStatus } from '../../service/jobs/jobStatus';
import type { LabService } from '../../service/labService';
import type { Connection, HostedLab } from '../../service/windows/rpc';
import { SerialQueue } from '../../shared/basics/serialQueue';
import type { WindowApi } from '../../shared/contract/contract';

type Service = LabService<Cluster>;
type OpenService = (runsFolder: string) => Promise<Service>;

/** The desktop app's lab. A service keeps one runs folder for life, so a switch of folders replaces the service. */
export class DesktopLab implements HostedLab {
  #service: Service;
  #runsFolder: string;
  readonly #switches = new SerialQueue();

  private constructor(
    service: Service,
    runsFolder: string,
    private readonly openService: OpenService,
  ) {
    this.#service = service;
    this.#runsFolder = runsFolder;
  }

  static async open(runsFolder: string, openService: OpenService): Promise<DesktopLab> {
    return new DesktopLab(await openService(runsFolder), runsFolder, openService);
  }

  get service(): Service {
    return this.#service;
  }

  get runsFolder(): string {
    return this.#runsFolder;
  }

  get files(): HostedLab['files'] {
    return this.#service.files;
  }

  get job(): JobStatus | null {
    return this.#service.job;
  }

  readonly alert = (message: string): void => {
    this.#service.alert(message);
  };

  connect(window: WindowApi): Connection {
    return this.#service.connect(window);
  }

  /** Stops the cluster and the running job. The window must then connect again, which starts a new cluster. */
  switchTo(runsFolder: string): Promise<void> {
    return this.#switches.run(async () => {
      const next = await this.openService(runsFolder);
      await this.#service.close();
      this.#service = next;
      this.#runsFolder = runsFolder;
    });
  }

  async close(): Promise<void> {
    await this.#switches.drained();
    await this.#service.close();
  }
}
