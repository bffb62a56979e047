// Generates the simulation and the adapter for a cluster. `init` cannot know which requests read
// and write a key, so the user completes the lines that are marked TODO.

import { quote, type Deployment, type ReplicaGroup } from '../../../services/project/index.ts';
import { formatSystem } from './simulation-file.ts';

const CLUSTER_GUIDE = 'node_modules/splitbrain/docs/reference/adapters/store.md';

export function generateClusterSimulation(
  name: string,
  deployment: Deployment,
  adapterFile: string,
): string {
  const { imports, options } = formatSystem(name, deployment);
  const message = `Complete the lines marked TODO in ${adapterFile} and in the simulation. Then delete the line that throws this error.`;
  return [
    '// The simulation of a cluster. The contract `store` sends reads and writes during faults, and',
    `// checks that they are linearizable. See ${CLUSTER_GUIDE}.`,
    ...imports,
    '// TODO: delete the next line when the others are complete.',
    `throw new Error(${quote(message)});`,
    '',
    'export default simulation({',
    ...options,
    '  adapter: {',
    "    contract: 'store', // For a lock service, use 'lock'.",
    `    entry: new URL(${quote(`./${adapterFile}`)}, import.meta.url),`,
    "    timeout: '1s', // TODO: the longest election timeout, lease or request timeout of your code.",
    '  },',
    '});',
    '',
  ].join('\n');
}

export function generateClusterAdapter({ programs }: Deployment, { names }: ReplicaGroup): string {
  const hasOthers = programs.some(({ name, isJob }) => !isJob && !names.includes(name));
  const guard = hasOthers
    ? `    if (![${names.map(quote).join(', ')}].includes(server)) refuse('not a replica');\n`
    : '';
  return `// Tells the contract \`store\` how to read and write a key. See ${CLUSTER_GUIDE}.

/** @param {import('splitbrain').StoreContext} context */
export function client({ http }) {
  const check = ({ status }, refuse) => {
    // TODO: the statuses of a request that certainly had no effect, such as "not the leader".
    if (status === 421) refuse('not the leader');
    // After an error, the outcome of a write is unknown.
    if (status >= 300) throw new Error(\`status \${status}\`);
  };
  return {
    async read({ server, key, refuse }) {
${guard && `  ${guard}`}      const response = await http.get(server, \`/kv/\${key}\`); // TODO: the request that reads a key.
      if (response.status === 404) return null;
      check(response, refuse);
      return response.body.value; // TODO: the value, or null if the key is missing.
    },
    async write({ server, key, value, refuse }) {
${guard && `  ${guard}`}      const response = await http.put(server, \`/kv/\${key}\`, { value }); // TODO: the request that writes it.
      check(response, refuse);
    },
  };
}
`;
}
