import { clientNamesOf, nodeNamesOf } from '../scenario/compile/node-source.ts';
import { serversOf } from '../scenario/compile/nodes-scenario.ts';
import type { OwnSimulation } from '../scenario/spec/own-simulation.ts';
import { plainName } from '../scenario/spec/plain-name.ts';
import { writeDuration } from '../scenario/spec/units.ts';
import { faultEntry } from '../scenario/spec/write-fault.ts';
import { capacityEntry, diskEntry, linkEntry } from '../scenario/spec/write-values.ts';
import type { ScenarioDocument, Subject } from '../search/documents/document.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';
import { CarriedBody } from './test-run.ts';
import { testNemesis } from './test-nemesis.ts';
import { testProtocol } from './test-protocol.ts';

/** Of a name in letters that a scenario may have; a folder for its runs is called so. */
const LONGEST_NAME = 60;

/** The run of a test's body as a scenario, under a protocol that has the test's name. `world`: one that has come to `sim.run`. */
export function testDocument({ name, options }: DeclaredTest, world: SimWorld): ScenarioDocument {
  const { nodes, network, links = [], disk, capacity, ties } = options;
  const clients = clientNamesOf(nodes, options.clients ?? []);
  const servers = serversOf(nodeNamesOf(nodes), clients);
  const nemesis = testNemesis(options, world.durationUs);
  const ownLinks = links.map(({ from, to, profile }) => ({ from, to, ...linkEntry(profile) }));
  return {
    name: plainName(name, LONGEST_NAME) || 'test',
    title: name,
    protocol: name,
    topology: { servers, ...(clients.length === 0 ? {} : { clients }) },
    duration: writeDuration(world.durationUs),
    liveness: 'none',
    ...(network === undefined
      ? {}
      : { network: { ...linkEntry(network), ...(links.length === 0 ? {} : { links: ownLinks }) } }),
    ...(disk === undefined ? {} : { disk: diskEntry(disk) }),
    ...(capacity === undefined ? {} : { capacity: capacityEntry(capacity) }),
    ...(ties === undefined ? {} : { ties }),
    ...(world.faults.length === 0
      ? {}
      : { faults: world.faults.map((fault) => ({ ...faultEntry(fault), mayMiss: true })) }),
    ...(nemesis === undefined ? {} : { nemesis }),
  };
}

/** The test for all that runs scenarios; `file`: where it is declared. */
export function testSubject(test: DeclaredTest, world: SimWorld, file: string): Subject {
  const protocol = testProtocol(
    test,
    Object.keys(world.rules),
    (seed) => new CarriedBody(test, seed),
  );
  return { document: testDocument(test, world), file, protocols: { [test.name]: protocol } };
}

/** A test that nobody has run yet, as what {@link simulation} makes. Its faults are those that the body plans for one seed. */
export function testSimulation(test: DeclaredTest, file: string): OwnSimulation {
  const { world } = new CarriedBody(test, '1');
  const { document, protocols } = testSubject(test, world, file);
  return { scenario: document, protocol: protocols[test.name]! };
}
