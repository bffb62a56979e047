// Overview: the real servers behind a replicated PostgreSQL, in one worker thread. They are not
// connected to each other. A standby gets WAL files up to the position that the simulation has
// delivered, and only when a client uses it, so an idle replica costs nothing.

import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { getOrCreate } from '../../../../../util/index.ts';
import type { ServerCall } from '../../../steps/serve-steps.ts';
import { EmbeddedServer } from '../../steps/embedded-server.ts';
import type { MemberCall, MemberResult, WalPoint } from './calls.ts';
import { PhysicalMember, type BeginCall } from './physical-member.ts';
import { STATUS_FUNCTIONS } from './status-functions.ts';
import type { Timeline } from './wal-files.ts';

const SETTINGS = {
  wal_level: 'replica',
  hot_standby_feedback: 'on',
  // A standby is rebuilt from the start of the run.
  wal_keep_size: '1TB',
  wal_writer_delay: '5ms',
  // This lets pg_last_committed_xact() tell commits from aborts.
  track_commit_timestamp: 'on',
  // Real time must neither start a replay nor cancel a query.
  wal_retrieve_retry_interval: '1h',
  max_standby_archive_delay: '-1',
};

export class PhysicalCluster {
  readonly #programs: string;
  readonly #first: EmbeddedServer;
  readonly #members = new Map<number, PhysicalMember>();
  #begin: BeginCall | null = null;
  /** The timeline of each epoch. */
  #timelines: Timeline[] = [];
  /** The oldest transaction of this run. */
  #xmin = 0;

  constructor(programs: string) {
    this.#programs = programs;
    this.#first = new EmbeddedServer(programs, { settings: SETTINGS });
    this.#members.set(0, new PhysicalMember(this.#first));
  }

  prepare(schema: string, dateMs: number): Promise<string> {
    return this.#first.prepare(`${STATUS_FUNCTIONS}\n${schema}`, dateMs);
  }

  async begin(request: BeginCall): Promise<void> {
    this.#begin = request;
    for (const member of this.#members.values()) member.timeline = null;
    for (const epoch of this.#timelines.keys())
      rmSync(this.#getArchive(epoch), { recursive: true, force: true });
    const primary = this.#getMember(0);
    this.#timelines = [await primary.startPrimary(request)];
    this.#xmin = await primary.readXmin();
    await primary.keepRowVersions(this.#xmin);
  }

  callFirstPrimary(request: ServerCall): Promise<unknown> {
    return this.#getMember(0).step(request);
  }

  async discard(index: number): Promise<void> {
    const member = this.#getMember(index);
    if (member.timeline !== null && member.isPrimary)
      await member.archive(this.#getArchive(this.#timelines.indexOf(member.timeline)));
    member.timeline = null;
  }

  async callMember({ member: index, request, applied, status }: MemberCall): Promise<MemberResult> {
    const member = this.#getMember(index);
    const nothing = { result: { responses: [], waits: [] }, ended: null, conflict: null };
    // A connection that ends reads nothing, and may hold a lock that the replay needs.
    const isEnding = request.call === 'crash' || request.call === 'close';
    if (member.timeline === null) {
      if (isEnding) return nothing;
      const source = this.#first.getSource(this.#begin!.slot);
      await member.startStandby(this.#begin!, source, this.#timelines[0]!);
    }
    if (request.call === 'settings') return { ...nothing, result: await member.step(request) };
    const conflict = member.isPrimary || isEnding ? null : await this.#replay(member, applied);
    if (conflict === 'blocked') return { ...nothing, conflict };
    if (request.call === 'promote') {
      const { ends } = this.#timelines[applied.epoch]!;
      this.#timelines.push(await member.promote(ends.slice(0, applied.position + 1)));
      await member.keepRowVersions(this.#xmin);
      return nothing;
    }
    member.writeStatus(status);
    if (request.call === 'replay') return { ...nothing, conflict };
    if (request.call === 'restart') {
      await member.restart(request);
      return nothing;
    }
    const result = await member.step(request);
    const ended = member.isPrimary ? await member.recordProgress() : null;
    return { result, ended, conflict };
  }

  async #replay(
    standby: PhysicalMember,
    { epoch, position }: WalPoint,
  ): Promise<MemberResult['conflict']> {
    const timeline = this.#timelines[epoch]!;
    const lsn = timeline.ends[position]!;
    if (standby.hasReplayed(lsn)) return null;
    for (const member of this.#members.values())
      if (member.isPrimary && member.timeline === timeline) await member.flush(lsn);
    if (!(await standby.replay(timeline, lsn))) return 'blocked';
    return (await standby.hasOpenSnapshot()) ? 'possible' : null;
  }

  #getArchive(epoch: number): string {
    return join(this.#first.folder, `wal-${epoch}`);
  }

  #getMember(index: number): PhysicalMember {
    const options = { parent: this.#first.folder, settings: SETTINGS };
    return getOrCreate(
      this.#members,
      index,
      () => new PhysicalMember(new EmbeddedServer(this.#programs, options)),
    );
  }
}
