import { z } from 'zod';

export interface Call<Given, Answer> {
  readonly given: z.ZodType<Given>;
  /** Phantom field that only carries the result type. Never set at run time. */
  readonly answer?: Answer;
}

interface Asking<Given> extends Call<Given, void> {
  answers<Answer>(): Call<Given, Answer>;
}

const asking = <Given>(given: z.ZodType<Given>): Asking<Given> => ({ given, answers: () => ({ given }) });

/** Declares an RPC. `call(schema)` returns nothing; `call(schema).answers<T>()` returns a T. */
export function call(): Asking<[]>;
export function call<Argument>(schema: z.core.$ZodType<Argument>): Asking<[Argument]>;
export function call(schema?: z.core.$ZodType): Asking<[]> | Asking<[unknown]> {
  return schema === undefined ? asking(z.tuple([])) : asking(z.tuple([schema]));
}
