import type { Stretch } from '../../shared/basics/stretch';
import type { HoldableClock } from '../clock';

/** Returns a view of a real-time clock in the time of a slowed cluster. */
export function stretchedClock(real: HoldableClock, stretch: Stretch): HoldableClock {
  return {
    nowMs: () => stretch.clusterMs(real.nowMs()),
    get absorbedMs() {
      return stretch.clusterMs(real.absorbedMs ?? 0);
    },
    timer: (action) => {
      const timer = real.timer(action);
      return {
        set: (dueMs, mayBeLate) => {
          timer.set(stretch.realMs(dueMs), mayBeLate);
        },
        clear: timer.clear.bind(timer),
      };
    },
    runAt: (dueMs, action) => {
      real.runAt(stretch.realMs(dueMs), action);
    },
    runAbout: (dueMs, action) => {
      real.runAbout(stretch.realMs(dueMs), action);
    },
    enter: real.enter.bind(real),
    hold: real.hold.bind(real),
    release: real.release.bind(real),
  };
}
