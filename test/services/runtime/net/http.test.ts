import type * as nodeHttp from 'node:http';

import { expect, test } from 'vitest';

import type { BuiltWorld } from '../../../sim/support/build-world.ts';
import { netWorld } from './net-world.ts';

const EFFECT = { count: 0 };

/** `client` requests two pages from `web` on one connection, and logs `<ms> <response>`. */
function shop(options: nodeHttp.RequestOptions, log: string[]): BuiltWorld {
  const world: BuiltWorld = netWorld({
    services: {
      web: (_net, _later, require) => {
        const { createServer } = require<typeof nodeHttp>('node:http');
        createServer((request, response) => {
          request.resume().on('end', () => response.end(`page ${request.url ?? ''}`));
        }).listen(80);
      },
      client: (_net, later, require) => {
        const { Agent, request: ask } = require<typeof nodeHttp>('node:http');
        const agent = new Agent({ keepAlive: true });
        const note = (line: string): void => {
          log.push(`${world.simulation.nowUs / 1000} ${line}`);
        };
        const visit = (path: string): void => {
          const request = ask({ agent, host: 'web', path, ...options }, (response) => {
            response.setEncoding('utf8').on('data', (text: string) => {
              note(`${response.statusCode} ${text}`);
            });
          });
          request
            .on('timeout', () => request.destroy())
            .on('error', (error) => {
              note(error.message);
            });
          request.end();
        };
        visit('/1');
        later(100, () => {
          visit('/2');
        });
      },
    },
  });
  const { simulation, network } = world;
  // The partition starts after the second request was sent and before its response is.
  simulation.control(100_500, 'partition', () => {
    network.cut(0, 1, EFFECT);
  });
  simulation.control(2_000_000, 'heal', () => {
    network.uncut(0, 1, EFFECT);
  });
  return world;
}

test('node:http works, and a response delayed by a partition arrives after it heals', async () => {
  const log: string[] = [];
  const { simulation } = shop({}, log);
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(log).toEqual([
    '4 200 page /1',
    expect.stringMatching(/^[23]\d{3}(?:\.\d+)? 200 page \/2$/),
  ]);
});

test('a request is aborted when its timeout expires', async () => {
  const log: string[] = [];
  const { simulation } = shop({ timeout: 500 }, log);
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(log).toEqual(['4 200 page /1', '600 socket hang up']);
});
