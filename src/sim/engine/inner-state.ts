/**
 * The key of a method that exposes the private fields that determine an object's behavior, so that
 * state comparison can include them. Public and protected fields are included automatically. A
 * subclass must add its own fields to those of its parent.
 */
export const INNER_STATE: unique symbol = Symbol('inner state');

/** An object that exposes its private state for comparison. */
export interface WithInnerState {
  [INNER_STATE](): unknown;
}

/**
 * A static field that marks a class whose objects keep mutable state that only closures refer to.
 * A snapshot cannot restore that state, so `explore` replays a world that has such an object.
 */
export const STATE_IN_CLOSURES: unique symbol = Symbol('state in closures');
