import { spawn, type ChildProcess } from 'node:child_process';

/** Keeps the computer from sleeping when idle, until the returned function is called or the process ends. */
export type BlockSleep = () => () => void;

export type HolderCommand = readonly [program: string, ...words: string[]];

/** SetThreadExecutionState flags ES_CONTINUOUS | ES_SYSTEM_REQUIRED: block sleep until the calling thread ends. */
const WINDOWS_STAY_AWAKE = 0x80000001;

/**
 * Commands that block sleep while they run, best first. Each ends with the process `pid` even if that is killed: it
 * waits for that process, or for the end of its standard input.
 */
export function holderCommands(platform: NodeJS.Platform, pid: number): readonly HolderCommand[] {
  if (platform === 'darwin') return [['caffeinate', '-i', '-w', String(pid)]];
  if (platform === 'win32') {
    const declaration =
      '[DllImport("kernel32.dll")] public static extern uint SetThreadExecutionState(uint s);';
    const script = [
      `$power = Add-Type -Name Power -Namespace RaftLab -PassThru -MemberDefinition '${declaration}'`,
      `$power::SetThreadExecutionState(${WINDOWS_STAY_AWAKE})`,
      `Wait-Process -Id ${pid}`,
    ];
    return [['powershell.exe', '-NoProfile', '-NonInteractive', '-Command', script.join('; ')]];
  }
  // Desktops with their own idle timer only respect `sleep`, which a remote session may not be allowed to block.
  return ['idle:sleep', 'idle'].map((what) => [
    'systemd-inhibit',
    `--what=${what}`,
    '--who=Raft Lab',
    '--why=An experiment is running',
    'cat',
  ]);
}

/** Returns a sleep blocker that uses the first command that keeps running. Without one (servers), it does nothing. */
export function systemSleepBlocker(commands = holderCommands(process.platform, process.pid)): BlockSleep {
  return () => {
    const untried = [...commands];
    let holder: ChildProcess | null = null;
    const tryNext = (): void => {
      const command = untried.shift();
      holder = command === undefined ? null : startHolder(command, tryNext);
    };
    tryNext();
    return () => {
      untried.length = 0;
      holder?.stdin?.destroy();
      if (holder?.pid !== undefined) holder.kill();
    };
  };
}

function startHolder([program, ...words]: HolderCommand, onEnd: () => void): ChildProcess | null {
  try {
    // Run the command in its own session, so that Ctrl+C leaves it running while the lab shuts down.
    const detached = process.platform !== 'win32';
    const holder = spawn(program, words, {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached,
      windowsHide: true,
    });
    holder.on('error', () => undefined).once('exit', onEnd);
    holder.unref();
    return holder;
  } catch {
    // Windows throws if a policy forbids the program.
    return null;
  }
}
