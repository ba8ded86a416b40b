import { FileExchange } from './fileExchange';
import { diagnose } from './remedy/diagnose';

/** The worker thread's handlers for diagnosis. Each thread serves a single diagnosis. */
export const { calls } = new FileExchange(diagnose);
