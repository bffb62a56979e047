import { agree, CHEAP } from './compare-memory-models.ts';

const COMPARISONS = 60;

agree('unique values, up to 8 steps', CHEAP, 8, true, COMPARISONS);
agree('repeated values, up to 7 steps', CHEAP, 7, false, COMPARISONS);
agree('causal models, repeated values, up to 5 steps', ['CC', 'CCv', 'CM'], 5, false, COMPARISONS);
agree('PRAM in several rounds, unique values, up to 14 steps', ['PRAM'], 14, true, 2 * COMPARISONS);
