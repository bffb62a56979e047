// Changes to the code of every node that keep its bugs. Each gets the node's env and its factory.

const DELAY_US = 2000;

export const TIMING_CHANGES = {
  /** Handles each message 2 ms later, in the order of arrival. */
  later(env, create) {
    const node = create();
    const [onMessage, onTimer] = [node.onMessage?.bind(node), node.onTimer?.bind(node)];
    const inbox = [];
    let count = 0;
    node.onMessage = (...message) => {
      inbox.push(message);
      count += 1;
      env.setTimer(`inbox ${count}`, DELAY_US);
    };
    node.onTimer = (name) =>
      name.startsWith('inbox ') ? onMessage?.(...inbox.shift()) : onTimer?.(name);
    return node;
  },

  /** Makes each timer and sleep 10% longer. */
  slower(env, create) {
    const [setTimer, sleep] = [env.setTimer.bind(env), env.sleep.bind(env)];
    env.setTimer = (name, us) => setTimer(name, Math.round(1.1 * us));
    env.sleep = (us) => sleep(Math.round(1.1 * us));
    return create();
  },

  /** Draws one more random number whenever the node asks for a stream. */
  draw(env, create) {
    const random = env.random.bind(env);
    env.random = (purpose) => {
      random(purpose).below(2);
      return random(purpose);
    };
    return create();
  },
};
