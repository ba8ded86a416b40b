/** Splits a sentence so that every second part is a range or a heartbeat, which must stay on one line. */
export function partsOf(sentence: string): string[] {
  return sentence.split(/([\d.]+–[\d.]+(?: ms|%)|heartbeat (?:of )?[\d.]+ ms)/);
}
