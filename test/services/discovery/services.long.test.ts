import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';

let shop;

beforeEach(() => {
  shop = new Workshop();
  symlinkSync(join(import.meta.dirname, '../../packages/node_modules'), shop.path('node_modules'));
});
afterEach(() => {
  shop.remove();
});

/** Runs `init`. `report` is its output on one line, and `succeeded` lists the operations that did. */
async function init(...args) {
  const { stdout } = await shop.cli(['init', ...args]);
  return {
    report: stdout.replaceAll(/\s+/g, ' '),
    succeeded: [...stdout.matchAll(/^ {2}ok +\d+ +(.*)/gm)].map(([, name]) => name).sort(),
    text: readFileSync(shop.path('splitbrain.sim.mjs'), 'utf8'),
  };
}

function copy(name) {
  cpSync(join(import.meta.dirname, 'projects', name), shop.folder, { recursive: true });
}

const run = () => shop.cli(['run', '--set', 'faults=none']);

describe('GraphQL', () => {
  function writeServer(addNote) {
    writeFiles(shop.folder, {
      'package.json': { scripts: { start: 'node server.js' }, dependencies: { express: '5' } },
      'server.js': `const express = require('express');
        const { buildSchema, graphql } = require('graphql');
        const schema = buildSchema('type Query { notes: [String!]! } type Mutation { addNote(text: String!): Int }');
        const notes = [];
        const rootValue = { notes: () => notes, addNote: ({ text }) => ${addNote} };
        express().use(express.json()).post('/api', async ({ body }, response) => {
          response.json(await graphql({ schema, rootValue, source: body.query }));
        }).listen(3000);`,
      'requests.http': ['query Notes { notes }', 'mutation Add { addNote(text: "milk") }']
        .map((query) => `POST http://localhost:3000/api\n\n${JSON.stringify({ query })}`)
        .join('\n\n###\n'),
    });
  }

  it('does not take a query for a write', async () => {
    writeServer("{ throw new Error('The notes are full'); }");
    const { report, succeeded } = await init();
    expect(succeeded).toEqual(['POST /api notes']);
    expect(report).toContain('No write succeeded');
    const { code, stdout } = await run();
    expect(code, stdout).toBe(2);
    expect(stdout).toContain('no write succeeded');
  });
});

describe('several services', () => {
  it('calls them through the gateway with one session, and names those that stay untested', async () => {
    copy('market');
    const { report, succeeded, text } = await init();
    expect(succeeded).toEqual([
      'GET /shop/orders',
      'POST /audits (orders)',
      'POST /catalog/data addProduct',
      'POST /catalog/data products',
      'POST /people/login',
      'POST /people/register',
      'POST /shop/orders',
    ]);
    expect(text).toContain("session.post('gateway', '/shop/orders', { productId: product.id })");
    expect(text).toContain("session.post('orders', '/audits', {})");
    expect(report).toContain('calls gateway and orders, and reaches accounts and catalog through');
    expect(report).toContain('reports is not tested');
    expect(report).toContain('mailer serves no HTTP');
    const { code, stdout } = await run();
    expect(code, stdout).toBe(0);
  });
});
