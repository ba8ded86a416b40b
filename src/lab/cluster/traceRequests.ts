export interface TraceRequest {
  /** Changes the requested sampling to one in `every` messages; 0 requests no tracing. */
  change(every: number): void;
  /** Withdraws the tracing request. Safe to call more than once. */
  end(): void;
}

interface Request {
  every: number;
  readonly givesWay: boolean;
}

/** Combines tracing requests from windows and measurements. The highest rate of the highest priority applies. */
export class TraceRequests {
  readonly #onChange: (every: number) => void;
  readonly #requests = new Set<Request>();
  #every = 0;

  constructor(onChange: (every: number) => void) {
    this.#onChange = onChange;
  }

  /** The effective sampling interval: one in this many messages is traced. 0 means no tracing. */
  get every(): number {
    return this.#every;
  }

  request(every: number): TraceRequest {
    return this.#add({ every, givesWay: false });
  }

  /** Adds a low-priority tracing request, which applies only while no normal request asks for tracing. */
  requestUnlessOthers(every: number): TraceRequest {
    return this.#add({ every, givesWay: true });
  }

  #add(request: Request): TraceRequest {
    this.#requests.add(request);
    this.#update();
    return {
      change: (every) => {
        request.every = every;
        this.#update();
      },
      end: () => {
        this.#requests.delete(request);
        this.#update();
      },
    };
  }

  #update(): void {
    const wanted = [...this.#requests].filter(({ every }) => every > 0);
    const firm = wanted.filter(({ givesWay }) => !givesWay);
    const counting = firm.length > 0 ? firm : wanted;
    const every = counting.length === 0 ? 0 : Math.min(...counting.map((request) => request.every));
    if (every === this.#every) return;
    this.#every = every;
    this.#onChange(every);
  }
}
