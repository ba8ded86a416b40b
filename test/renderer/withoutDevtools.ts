// Without devtools, Vue buffers every component until a timer fires. If a worker's first test has fake timers, that timer
// is lost, and the buffer keeps every later window in memory.
Object.assign(globalThis, { __VUE_DEVTOOLS_GLOBAL_HOOK__: { emit: () => undefined } });
