// A preload script that imitates a future release: FAKE_VERSION replaces the version, and
// LIBRARY_PATCHES maps Node.js library files to code that is appended to them.
if (process.env.FAKE_VERSION)
  Object.defineProperty(process, 'version', { value: process.env.FAKE_VERSION });

const patches = Object.entries(JSON.parse(process.env.LIBRARY_PATCHES ?? '{}'));
const { binding } = process;
process.binding = (name) => {
  if (name !== 'natives') return binding(name);
  const sources = { ...binding(name) };
  for (const [id, code] of patches) sources[id] = `${sources[id] ?? ''}\n${code}`;
  return sources;
};
