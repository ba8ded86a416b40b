import { FileExchange } from './fileExchange';
import { diagnose } from './remedy/diagnose';

/** A thread serves one diagnosis. */
export const { calls } = new FileExchange(diagnose);
