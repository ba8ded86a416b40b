import { describe, expect, it } from 'vitest';
import { readTyped } from '../../../src/main/cli/typed/typedCommand';

const read = (line: string) => readTyped(line, 5);
const operationOf = (line: string) => {
  const typed = read(line);
  return typed?.type === 'client' ? typed.command.operation : typed;
};

describe('a command typed while a cluster runs', () => {
  it('sets, gets and deletes keys; a value is the rest of the line', () => {
    expect(operationOf('set x 5')).toEqual({ type: 'set', key: 'x', value: '5' });
    expect(operationOf('  SET  "two words"  hello  world ')).toEqual({
      type: 'set',
      key: 'two words',
      value: 'hello  world',
    });
    expect(operationOf('set x ""')).toEqual({ type: 'set', key: 'x', value: '' });
    expect(operationOf('set x " 5"')).toEqual({ type: 'set', key: 'x', value: ' 5' });
    expect(operationOf('get x')).toEqual({ type: 'get', key: 'x' });
    expect(operationOf('delete x')).toEqual({ type: 'delete', key: 'x' });
  });

  it('asks the leader, or the node that is named', () => {
    expect(read('get x')).toMatchObject({ command: { through: null } });
    expect(read('via b get x')).toMatchObject({
      command: { through: 2, operation: { type: 'get', key: 'x' } },
    });
  });

  it('shows logs, and kills and restarts nodes', () => {
    expect(read('logs')).toEqual({ type: 'logs', fromIndex: null });
    expect(read('logs 90')).toEqual({ type: 'logs', fromIndex: 90 });
    expect(read('kill')).toEqual({ type: 'kill', node: null });
    expect(read('kill leader')).toEqual({ type: 'kill', node: null });
    expect(read('add')).toEqual({ type: 'add', node: null });
    expect(read('add F')).toEqual({ type: 'add', node: 6 });
    expect(read('remove B')).toEqual({ type: 'remove', node: 2 });
    expect(read('remove leader')).toEqual({ type: 'remove', node: null });
    expect(() => read('remove')).toThrow('remove needs a node');
    expect(read('restart')).toEqual({ type: 'restart', node: null });
    expect(read('kill E')).toEqual({ type: 'kill', node: 5 });
    expect(read('restart A')).toEqual({ type: 'restart', node: 1 });
    expect(read('   ')).toBeNull();
  });

  it.each([
    ['sett x 5', /Unknown command sett\. Did you mean set\?/],
    ['set', /^set needs a key: set x 5/],
    ['set x', /^set needs a value: set x 5/],
    ['get two words', /Unexpected words after get/],
    [`get ${'k'.repeat(201)}`, /1 to 200 characters/],
    ['get ""', /needs a key/],
    ['via F get x', /Unknown node F: the nodes are A to E/],
    ['via B logs', /NODE must be followed by set, get or delete/],
    ['logs 0', /expects an entry/],
    ['exit now', /Unexpected now after exit/],
  ])('%s gets a message explaining what is wrong', (line, message) => {
    expect(() => read(line)).toThrow(message);
  });
});
