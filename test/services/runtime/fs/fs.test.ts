import { expect, test } from 'vitest';

import { fileWorld } from './file-world.ts';

test('files that a killed process wrote survive its restart', async () => {
  const found: (string | null)[] = [];
  const { simulation, hosts } = fileWorld({
    service: (fs) => {
      found.push(fs.existsSync('/data') ? fs.readFileSync('/data/count', 'utf8') : null);
      fs.mkdirSync('/data', { recursive: true });
      fs.writeFileSync('/data/count', String(found.length));
    },
  });
  simulation.control(1000, 'kill', () => {
    hosts[0]!.crash('process-kill');
    simulation.start(0);
  });
  await simulation.runAsync();
  expect(found).toEqual([null, '1']);
});

test('fs callbacks and promises complete in simulation events', async () => {
  const log: string[] = [];
  const { simulation } = fileWorld({
    service: (fs) => {
      fs.writeFile('/a', 'hello', () => {
        log.push('callback');
        void fs.promises.readFile('/a', 'utf8').then((text) => log.push(text));
      });
      log.push('asked');
    },
  });
  await simulation.runAsync();
  expect(log).toEqual(['asked', 'callback', 'hello']);
  expect(simulation.nowUs).toBeGreaterThan(0);
});

test('a process can be killed between any two file changes', async () => {
  const left = new Set<string>();
  for (let call = 1; call <= 6; call += 1) {
    const { simulation, files, disks, hosts } = fileWorld({
      service: (fs) => {
        disks.ambush(0, call, () => {
          hosts[0]!.crash('process-kill');
        });
        fs.writeFileSync('/a', 'old');
        fs.writeFileSync('/a.tmp', 'new');
        fs.renameSync('/a.tmp', '/a');
      },
    });
    await simulation.runAsync();
    const names = [...files.system.root.entries].filter(
      ([name]) => !['tmp', 'root'].includes(name),
    );
    left.add(
      names.map(([name, inode]) => `${name}:${inode.kind === 'file' && inode.bytes.size}`).join(),
    );
  }
  expect([...left]).toEqual(['', 'a:0', 'a:3', 'a:3,a.tmp:0', 'a:3,a.tmp:3']);
});

test("fsync takes the disk's latency, and fails when the disk does", async () => {
  const log: unknown[] = [];
  const { simulation, disks } = fileWorld({
    disk: { syncLatency: { kind: 'constant', us: 5000 } },
    service: (fs) => {
      const descriptor = fs.openSync('/a', 'w');
      fs.fsync(descriptor, (error) => {
        log.push(simulation.nowUs, error?.message);
      });
    },
  });
  const trouble = { slowdown: 2, failSyncPpm: 1_000_000, stalled: false, effect: { count: 0 } };
  disks.addTrouble(0, trouble);
  await simulation.runAsync();
  expect(log).toEqual([10_000, 'EIO: i/o error, fsync']);
});

test('the same seed produces the same run', async () => {
  const run = async (seed: string): Promise<unknown> => {
    const { simulation } = fileWorld({
      seed,
      service: (fs) => {
        for (let file = 0; file < 5; file += 1) fs.writeFile(`/${file}`, 'x', () => undefined);
      },
    });
    await simulation.runAsync();
    return simulation.trace.hash();
  };
  expect(await run('1')).toEqual(await run('1'));
  expect(await run('1')).not.toEqual(await run('2'));
});

test('disk faults affect the files', async () => {
  const boots: string[] = [];
  const { simulation, disks } = fileWorld({
    service: (fs) => {
      boots.push(fs.readdirSync('/').join());
      fs.mkdirSync(`/boot-${boots.length}`);
      fs.fsyncSync(fs.openSync('/', 'r'));
    },
  });
  const steps = [
    () => {
      disks.copyDisks(1);
      disks.powerLoss(0);
    },
    () => disks.restoreDisk(0, 1),
    () => {
      disks.loseDisk(0);
    },
  ];
  for (const [index, step] of steps.entries())
    simulation.control(1000 * (index + 1), 'fault', () => {
      step();
      simulation.start(0);
    });
  await simulation.runAsync();
  expect(boots).toEqual(['root,tmp', 'boot-1,root,tmp', 'boot-1,root,tmp', 'root,tmp']);
});
