// The former name of fixed.js, for scenarios that refer to it.
import './fixed.js';
