import { config } from 'zod';

// Zod compiles schemas with `eval` by default, which the page's Content Security Policy forbids.
// Import this file before any schema is created.
config({ jitless: true });
