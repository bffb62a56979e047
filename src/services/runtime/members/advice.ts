export const REMOVE = 'Turn it off in the simulation, for example with an environment variable.';
export const PROFILING: string = `It would measure the simulator's heap or CPU, and may write a real file. ${REMOVE}`;
export const REAL_MACHINE: string = `It would use the real machine. ${REMOVE}`;
export const PRIVATE = 'It is private to Node.js. Use a documented function instead.';
export const UNLISTED: string = `It is newer than this release of splitbrain, which cannot tell whether it uses the real machine. Update splitbrain, or use another function.`;
export const INSPECTOR: string = `It would inspect the simulator itself. ${REMOVE}`;
export const NO_ENCRYPTION: string = `Simulated TLS encrypts nothing, so it has no keys. ${REMOVE}`;
export const LOADER = 'Start the service from its built files, and import modules by their paths.';
