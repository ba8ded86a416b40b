import { describe, expect, it } from 'vitest';
import { formatPlaces, parsePlaces, unusedRoundTrips } from '../../../src/shared/delays/placesText';
import { expandValues } from '../../../src/shared/sweep/values';
import { raftLab } from '../../main/cli/raftLab';

describe('pairs of sites', () => {
  const WITH_COMMAS = 'oslo+rome+riga@oslo:rome=45,oslo:riga=uniform:20:30, rome:riga=50';
  const STORED = 'oslo+rome+riga@oslo:rome=45@oslo:riga=uniform:20:30@rome:riga=50';

  it('are separated by a comma or @, and stored with @', () => {
    expect(formatPlaces(parsePlaces(WITH_COMMAS)!)).toBe(STORED);
    expect(parsePlaces(STORED)).toEqual(parsePlaces(WITH_COMMAS));
  });

  it('stay one value in the list of a sweep', () => {
    expect(expandValues(`none,${WITH_COMMAS},a+b@a:b=1`)).toEqual(['none', WITH_COMMAS, 'a+b@a:b=1']);
  });

  it.each(['oslo+rome+riga@oslo:rome=45', 'oslo+rome+riga@oslo:rome=45,riga'])(
    'are shown in the refusal of %s',
    async (places) => {
      const { code, err } = await raftLab(`advise --places ${places}`);
      expect(code).toBe(2);
      expect(err).toContain('a+b+c@a:b=45,a:c=25,b:c=50');
    },
  );

  it.each([
    ['us-east+london+paris@us-east:londn=5', 'us-east:londn has no effect: no node is in londn'],
    ['a+a+b@a:b=5,a:b=7', 'a:b is given again'],
    ['a+a+a@5', 'all nodes are in one site'],
  ])('get a note if no link has their round trip: %s', async (places, note) => {
    const { code, err } = await raftLab(`advise --for etcd --places ${places}`);
    expect(code).toBe(0);
    expect(err).toContain(note);
  });

  it('get no note if each is used, in either direction', () => {
    expect(unusedRoundTrips('a+a+b@a:b=5,b:a=7,a:a=1')).toEqual([]);
  });
});
