import { readFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeTerms, TERMS_HEADER } from '../../../src/lab/runs/termsCsv';
import { recordsHeader, asWritten, TRIALS_HEADER } from '../../../src/lab/runs/trialsCsv';
import { parseTrials } from '../../../src/lab/runs/trialReader';
import { LabError } from '../../../src/shared/basics/errors';
import { crashModeSchema, engineSchema } from '../../../src/shared/experiment/fields';
import { splitVoteOf, TRIAL_COLUMNS } from '../../../src/shared/results/trialColumns';
import type { TermRecord, TrialRecord } from '../../../src/shared/results/trialRecord';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { SETTING_COLUMNS } from '../../../src/shared/settings/columns';
import { CAPPED, trialWith } from '../trial/trials';
import { formatTrials } from './recordsCsv';
import { toMicroseconds } from '../../../src/lab/runs/csvLines';
import { csvRows } from '../../../src/shared/basics/csv';

/** Numbers as a run can have them: no more than microseconds. */
const microseconds = fc.integer({ min: 0, max: 1e12 }).map((us) => us / 1000);
const count = fc.nat({ max: 1000 });
const trials: fc.Arbitrary<TrialRecord> = fc
  .record({
    runId: fc.string(),
    trial: count,
    latency: fc.constantFrom('0', 'uniform:30:40', 'lognormal:5:0.5'),
    loss: fc.double({ min: 0, max: 1, noNaN: true }).map(Math.abs),
    preVote: fc.boolean(),
    crashMode: fc.constantFrom(...crashModeSchema.options),
    engine: fc.constantFrom(...engineSchema.options),
    kind: fc.constantFrom(...EXPERIMENT_KINDS),
    spuriousElections: fc.option(count),
    leaderDeposed: fc.option(fc.boolean()),
    clientDowntimeMs: fc.option(microseconds),
    commitMsCounts: fc.constantFrom(null, '480x10', '480x10 15x10.2 1x300'),
    oldLeader: fc.option(fc.integer({ min: 1, max: 25 })),
    crashMs: microseconds,
    downtimeMs: fc.option(microseconds),
    splitTerms: count,
    clean: fc.boolean(),
  })
  // What begins with an apostrophe and a formula would come back without the apostrophe.
  .filter(({ runId }) => !/^'[=+\-@\t\r]/.test(runId))
  .map(trialWith)
  // `trialWith` adds the downtime to the crash's time, and such a sum can fall between two microseconds.
  .map((trial) => ({
    ...trial,
    detectedMs: toMicroseconds(trial.detectedMs!),
    electedMs: toMicroseconds(trial.electedMs!),
    recoveredMs: toMicroseconds(trial.recoveredMs!),
  }));

describe('trials.csv', () => {
  it('has one header line with units in the names', () => {
    expect(TRIALS_HEADER).toBe(
      'run_id,trial,seed,nodes,alive,election_timeout_min_ms,election_timeout_max_ms,heartbeat_ms,latency,loss,' +
        'pre_vote,check_quorum,crash_mode,scheduled_crash_ms,crash_ms,detected_ms,elected_ms,recovered_ms,' +
        'downtime_ms,old_leader,new_leader,old_term,new_term,terms_used,split_terms,preempted_terms,refused_terms,' +
        'no_quorum_terms,lost_terms,max_timer_late_ms,clean,outcome,first_term_split,engine,kind,observed_ms,' +
        'spurious_elections,spurious_late_heartbeat,spurious_lost_datagrams,spurious_stall,spurious_paused,' +
        'spurious_asymmetric_link,term_inflation,leader_deposed,client_downtime_ms,acknowledged_commands,' +
        'commit_p50_ms,commit_p99_ms,commit_ms_counts,started_over,host,skipped_faults,' +
        'system,durability,client_load_per_second,arrivals,clients,value_bytes,reads,lease_reads,key_skew,' +
        'outage_ms,trial_cap_ms,conditions,system_version,experiment,added_delay_ms,split_vote,raft_lab_version,sweep_id,' +
        'places,persist,writes_per_second,stall,stalls_per_day,node_timeouts,faults,down,initial_leader,' +
        'candidate_timeout,timer_noise,timer_quantum_ms,timer_phase,clock_drift_ppm,own_latency,reaction,' +
        'loss_bursts,extra_entries,synchronised_heartbeat,crash_offset,observe_ms,stretch,transport,blocking_writes,' +
        'failure,availability,share_without_commits\r\n',
    );
  });

  it('has each of its columns in docs/files.md', async () => {
    const docs = await readFile('docs/files.md', 'utf8');
    const missing = [...TRIAL_COLUMNS, ...SETTING_COLUMNS].filter(
      ({ name }) => !docs.includes(`\`${name}\``),
    );
    expect(missing.map(({ name }) => name)).toEqual([]);
  });

  it('uses CRLF line endings, words for booleans and empty fields for missing values', () => {
    expect(formatTrials([trialWith(CAPPED)])).toBe(
      '2026-01-02T03-04-05Z-example,0,1,5,4,150,300,75,0,0,false,false,kill,1000,1000.05,1160,,,,1,,1,,,' +
        '0,0,0,0,0,0.05,true,capped,false,processes,leader-crash,,,,,,,,,,,,,,,0,,,,0,,\r\n',
    );
  });

  it('rounds times to the microsecond, and nothing else', () => {
    const row = formatTrials([trialWith({ downtimeMs: 200.123456789, loss: 0.00012345 })]);
    expect(row).toContain(',200.1230,');
    expect(row).toContain(',0.00012345,');
  });

  it.each(['=1+1', '+1', '-1', '@x', '\tx', '\rx'])('puts an apostrophe before the formula %j', (runId) => {
    const row = formatTrials([trialWith({ runId })]);
    expect(row.replace(/^"/, '').startsWith(`'${runId}`)).toBe(true);
    expect(parseTrials(recordsHeader() + row)[0]?.runId).toBe(runId);
  });

  it('writes every field under its own column, as `String` would', async () => {
    const anyNumber = fc.oneof(fc.nat(), fc.maxSafeInteger(), microseconds, fc.double());
    const fields = TRIAL_COLUMNS.map(({ field, holds, words, mayBeEmpty }) => {
      const value: fc.Arbitrary<unknown> =
        holds === 'word'
          ? fc.constantFrom(...words)
          : { number: anyNumber, boolean: fc.boolean(), text: fc.string({ unit: 'grapheme' }) }[holds];
      return [field, mayBeEmpty ? fc.option(value) : value] as const;
    });
    await fc.assert(
      fc.property(fc.record(Object.fromEntries(fields)), (given) => {
        const trial = trialWith(given);
        const rounded = asWritten(trial);
        expect(formatTrials([trial])).toBe(
          csvRows([TRIAL_COLUMNS.map(({ field }) => rounded[field]).toSpliced(-2, 0, splitVoteOf(trial))]),
        );
      }),
    );
  });

  it('round-trips through the writer and the parser', async () => {
    await fc.assert(
      fc.property(fc.array(trials, { maxLength: 5 }), (written) => {
        expect(parseTrials(recordsHeader() + formatTrials(written))).toEqual(written);
      }),
    );
  });

  it('drops a last line truncated by a crash at any position', () => {
    const kept = trialWith({ trial: 1 });
    const whole = recordsHeader() + formatTrials([kept]);
    const last = formatTrials([trialWith({ trial: 2 })]);
    for (let written = 0; written < last.length; written++) {
      expect(parseTrials(whole + last.slice(0, written))).toEqual([kept]);
    }
    expect(parseTrials(whole + last)).toHaveLength(2);
  });

  it('is parsed by column name in any order, ignoring unknown columns', () => {
    const [header, row] = [recordsHeader(), formatTrials([trialWith()])].map((line) => line.trimEnd());
    const mixed = `note,${header!}\nhello,${row!}\n`;
    expect(parseTrials(mixed)).toEqual([trialWith()]);
  });

  it.each(['x', '"x"'])('refuses more columns than the limit, written as %s', (cell) => {
    const more = `,${cell}`.repeat(1000);
    const [header, row] = [recordsHeader(), formatTrials([trialWith()])].map((line) => line.trimEnd());
    expect(() => parseTrials(`${header}${more}\n${row}${more}\n`)).toThrow(/1,?000 columns/);
  });

  it('without engine and kind columns is read as leader crashes of real processes', () => {
    const older = (line: string): string => line.replace(/(,[^,]*){23}\r\n$/, '\r\n');
    const row = formatTrials([trialWith({ engine: 'simulation' })]);
    expect(parseTrials(older(recordsHeader()) + older(row))).toEqual([
      trialWith({ engine: 'processes', startedOver: null }),
    ]);
  });

  it('treats a whitespace-only field as empty, not as 0', () => {
    const rows = [CAPPED, { ...CAPPED, trial: 1 }].map((given) => formatTrials([trialWith(given)]));
    const blank = rows.map((row) => row.replace('1160,,,,1', '1160, , ,\t,1'));
    expect(parseTrials(recordsHeader() + blank.join(''))).toEqual([
      trialWith(CAPPED),
      trialWith({ ...CAPPED, trial: 1 }),
    ]);
  });

  it('skips empty lines, also among rows with quoted fields', () => {
    const quoted = formatTrials([trialWith({ runId: 'one, of two' })]);
    for (const row of [formatTrials([trialWith()]), quoted]) {
      expect(parseTrials(`${recordsHeader()}${row}\r\n${row}\r\n`)).toHaveLength(2);
    }
  });

  it('names the line and column that cannot be read', () => {
    const row = formatTrials([trialWith()]).replace(',recovered,', ',escaped,');
    const read = (): unknown => parseTrials(recordsHeader() + formatTrials([trialWith()]) + row);
    expect(read).toThrow(LabError);
    expect(read).toThrow(/Line 3, column outcome/);
  });

  const fieldsOf = (text: string): string[] => text.trimEnd().split(',');
  const REQUIRED = [
    'trial',
    'heartbeat_ms',
    'loss',
    'clean',
    'scheduled_crash_ms',
    'old_term',
    'split_terms',
  ];
  it.each(REQUIRED)('refuses a row whose %s is blank, at any position in the file', (column) => {
    const row = formatTrials([trialWith()]);
    const at = fieldsOf(recordsHeader()).indexOf(column);
    const blank = `${fieldsOf(row).with(at, ' ').join(',')}\r\n`;
    const where = (line: number): RegExp => new RegExp(`^Line ${line}, column ${column}: `);
    expect(() => parseTrials(recordsHeader() + blank)).toThrow(where(2));
    expect(() => parseTrials(recordsHeader() + row + blank)).toThrow(where(3));
  });

  it('refuses a file that is not CSV', () => {
    expect(() => parseTrials('a,b\r\n1,2,3\r\n')).toThrow(LabError);
    expect(() => parseTrials('a,b\r\n1,2\r\n')).toThrow(/Line 2, column run_id/);
  });
});

describe('terms.csv', () => {
  const split: TermRecord = {
    runId: 'a-run',
    trial: 3,
    term: 9,
    candidates: [2, 4],
    votes: [
      { voter: 2, candidate: 2 },
      { voter: 3, candidate: 2 },
      { voter: 4, candidate: 4 },
    ],
    leader: null,
    outcome: 'split',
    startedMs: 1.5,
    endedMs: null,
  };

  it('has one line per term with its candidates and votes, and leaves unknown fields empty', () => {
    const won: TermRecord = { ...split, term: 10, votes: [], leader: 2, outcome: 'won', endedMs: 2.0004 };
    expect(TERMS_HEADER + encodeTerms([split, won]).toString()).toBe(
      'run_id,trial,term,candidates,votes,leader,outcome,started_ms,ended_ms\r\n' +
        'a-run,3,9,2 4,2>2 3>2 4>4,,split,1.5,\r\n' +
        'a-run,3,10,2 4,,2,won,1.5,2\r\n',
    );
  });
});
