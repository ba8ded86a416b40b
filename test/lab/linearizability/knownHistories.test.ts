import { describe, expect, it } from 'vitest';
import { eventInWords } from '../../../src/shared/safety/eventWords';
import { answersIn, clientsChecked, drawn, evidenceOf } from './histories';

const UNEXPLAINED = ', and no write in between explains it';

describe('the checker', () => {
  it.each([
    [
      'a read beside a write sees the old value or the new one',
      `
      |-- put 1 --|    |------ put 2 ------|
                        |- get=1 -| |- get=2 -|`,
    ],
    [
      'writes that overlap happen in either order',
      `
      |---- put 1 ----|
       |---- put 2 ----|
                         |- get=1 -| |- get=1 -|`,
    ],
    [
      'a write without an answer may happen late',
      `
      |- put 1 -|
                  |-- put 2 --
                                |- get=1 -| |- get=2 -|`,
    ],
    [
      'a write without an answer may never happen',
      `
      |- put 1 -|
                  |-- put 2 --
                                |- get=1 -| |- get=1 -|`,
    ],
    [
      'appends add up in the order in which readers see them',
      `
      |--- append a ---|  |- get=ba -|
       |--- append b ---|              |- delete -| |- get= -|`,
    ],
    [
      'a cas without an answer explains a value through another',
      `
      |- put 1 -| |-- cas 1>2 --
                   |-- cas 2>3 --
                                  |- get=3 -|`,
    ],
    [
      'a write without an answer may restore the value that an unseen write replaced',
      `
      |- put 1 -| |-- put 1 --
                   |--- cas 1>2 ---|
                    |----- put 3 -----|
                                         |- cas 2>3 -|`,
    ],
    [
      'a refused cas changes nothing',
      `
      |- put 1 -| |- cas 2>3 -! |- get=1 -|`,
    ],
  ])('accepts a history in which %s', (_, picture) => {
    const history = clientsChecked(drawn(picture));
    expect(history.violations).toEqual([]);
    expect(history.checked).toBe(answersIn(drawn(picture)));
    expect(history.undecided).toBe(0);
  });

  it.each([
    [
      'a stale read',
      `
      |- put 1 -| |- put 2 -|
                              |- get=1 -|`,
      `c2 read "1" from "x" after c1 had written "2"${UNEXPLAINED}`,
    ],
    [
      'a value that goes back (Herlihy and Wing)',
      `
      |- put 1 -|  |------------- put 2 -------------|
                    |- get=2 -|
                                  |- get=1 -|`,
      `c3 read "1" from "x" after c2 had read "2"${UNEXPLAINED}`,
    ],
    [
      'a lost write',
      `
      |- put 1 -|
                   |- get= -|`,
      `c2 read no value from "x" after c1 had written "1"${UNEXPLAINED}`,
    ],
    [
      'two readers that see writes in different orders',
      `
      |----- put 1 -----|
      |----- put 2 -----|
                           |- get=1 -|
                                        |- get=2 -|`,
      `c4 read "2" from "x" after c3 had read "1"${UNEXPLAINED}`,
    ],
    [
      'an append that happens twice',
      `
      |- append a -|
                       |- get=aa -|`,
      'c2 read "aa" from "x", which no order of these operations allows',
    ],
    [
      'a lost append',
      `
      |- append a -| |- append b -|
                                     |- get=a -|`,
      `c2 read "a" from "x" after c1 had appended "b"${UNEXPLAINED}`,
    ],
    [
      'two cas from the same value that both succeed',
      `
      |- put 1 -| |- cas 1>2 -|
                                |- cas 1>3 -|`,
      `c2 changed "x" from "1" to "3" after c1 had changed it to "2"${UNEXPLAINED}`,
    ],
    [
      'two overlapping reads that disagree',
      `
      |- put 1 -|  |--- get=1 ---|
       |- put 2 -|  |--- get=2 ---|`,
      `c2 read "2" from "x" while c1 read "1"${UNEXPLAINED}`,
    ],
    [
      'a value that nobody wrote',
      `
      |- put 1 -| |- get=9 -| |- put 9 -|`,
      'c1 read "9" from "x", but no operation had written that value',
    ],
    [
      'a refused write that took effect',
      `
      |- put 1 -! |- get=1 -|`,
      'c1 read "1" from "x", but every write of that value was refused',
    ],
    [
      'a write without an answer that takes effect twice',
      `
      |-- put 1 --
                   |- get=1 -| |- put 2 -| |- get=1 -|`,
      'c2 read "1" from "x", which no order of these operations allows',
    ],
  ])('finds %s', (_, picture, text) => {
    const [violation] = clientsChecked(drawn(picture)).violations;
    expect(violation?.text).toBe(text);
    // The events that show it show it again, alone.
    const again = clientsChecked(violation!.events.filter((event) => 'client' in event));
    expect(again.violations[0]?.text).toBe(text);
  });
});

describe('evidence', () => {
  it('leaves out the operations that play no part', () => {
    const history = clientsChecked(
      drawn(`
      |- put 0 -| |- put 1 -| |- get=1 -| |- put 2 -| |- get=2 -|  |- get=1 -| |- put 4 -|
          |--------------- put 7 ----------------|        |-- put 8 --`),
    );
    expect(
      evidenceOf(history)
        .filter(({ type }) => type === 'called')
        .map(eventInWords),
    ).toEqual(['c1 calls put x = "1"', 'c1 calls put x = "2"', 'c1 calls get x', 'c1 calls get x']);
  });

  it('begins with one write that replaces a long history of appends', () => {
    const appends = '|- append ab -| '.repeat(50);
    const history = clientsChecked(
      drawn(`${appends}|- get=${'ab'.repeat(50)} -| |- get=${'ab'.repeat(49)} -|`),
    );
    expect(evidenceOf(history).flatMap((event) => (event.type === 'called' ? event.client : []))).toEqual([
      'earlier',
      'c1',
      'c1',
    ]);
    expect(history.violations[0]?.text).toBe(
      `c1 read "…${'ab'.repeat(8)}" from "x" after c1 had read "…${'ab'.repeat(9)}"${UNEXPLAINED}`,
    );
  });

  it('is listed for 20 violations, and all are counted', () => {
    const history = clientsChecked(
      drawn('|- put 1 -| |- put 2 -| |- get=1 -| |- put 3 -| |- put 3 -| '.repeat(25)),
    );
    expect([history.violations.length, history.violationCount]).toEqual([20, 25]);
  });
});
