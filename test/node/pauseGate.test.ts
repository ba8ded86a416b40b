import { expect, it } from 'vitest';
import { PauseGate } from '../../src/node/pauseGate';

function gated(): { gate: PauseGate; seen: string[]; receive: (datagram: Buffer, source: string) => void } {
  const seen: string[] = [];
  const gate = new PauseGate({ hold: () => seen.push('held'), release: () => seen.push('released') });
  return { gate, seen, receive: gate.datagrams((_, source: string) => seen.push(source)) };
}

it('a paused node handles nothing, and then its inputs in order before any timer', () => {
  const { gate, seen, receive } = gated();
  receive(Buffer.of(1), 'before');
  gate.pause();
  receive(Buffer.of(1), 'first');
  gate.pass(() => seen.push('second'));
  gate.pause();
  receive(Buffer.of(1), 'third');
  expect(seen).toEqual(['before', 'held', 'held']);
  gate.resume();
  gate.pass(() => seen.push('after'));
  expect(seen.slice(3)).toEqual(['first', 'second', 'third', 'released', 'after']);
});

it('in each pause, datagrams beyond a socket buffer are lost, but no other input', () => {
  const { gate, seen, receive } = gated();
  for (let pause = 0; pause < 2; pause += 1) {
    gate.pause();
    seen.length = 0;
    for (let i = 0; i < 10; i += 1) receive(Buffer.alloc(1_000_000), String(i));
    gate.pass(() => seen.push('control'));
    gate.resume();
    expect(seen).toEqual(['0', '1', '2', '3', 'control', 'released']);
  }
});
