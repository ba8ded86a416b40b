import { setTimerResolution } from '../src/node/timerResolution';

// On Windows the lab polls for its deadlines in real time, which fake timers cannot drive.
setTimerResolution({ tickMs: 0, canNap: true });
