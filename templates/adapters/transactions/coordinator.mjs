// A stand-in for your code: two-phase commit with presumed abort.
import { closeSync, existsSync, fsyncSync, openSync, writeFileSync } from 'node:fs';

export class Coordinator {
  running = new Set();

  constructor({ directory, resources, retryMs }) {
    this.directory = directory;
    this.resources = resources;
    // A process that was killed may have left a decision that is not durable yet.
    this.sync();
    setInterval(() => this.recover(), retryMs);
  }

  async run(id, branches) {
    this.running.add(id);
    const votes = await Promise.allSettled(
      branches.map((branch) => this.resources.prepare(branch)),
    );
    const commits = votes.every(({ status }) => status === 'fulfilled');
    if (commits) this.logCommit(id);
    this.running.delete(id);
    for (const branch of branches) this.finish(branch, commits);
    return commits;
  }

  async recover() {
    for (const branch of await this.resources.listPrepared().catch(() => []))
      if (!this.running.has(branch.id)) this.finish(branch, this.isCommitted(branch.id));
  }

  finish(branch, commits) {
    // After an error, recover() finds the branch again.
    this.resources[commits ? 'commit' : 'abort'](branch).catch(() => {});
  }

  /** The decision is the name of an empty file, which a power loss cannot tear. */
  logCommit(id) {
    writeFileSync(`${this.directory}/${id}.commit`, '');
    this.sync();
  }

  isCommitted(id) {
    return existsSync(`${this.directory}/${id}.commit`);
  }

  sync() {
    const descriptor = openSync(this.directory);
    try {
      fsyncSync(descriptor);
    } catch (error) {
      // The decision may or may not be durable, so only a restart can tell the outcome.
      console.error(error);
      process.exit(1);
    }
    closeSync(descriptor);
  }
}
