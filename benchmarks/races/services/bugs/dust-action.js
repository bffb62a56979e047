// An assistant's conversations. Each tool call is an action, and a second row links it to its step.
import { DataTypes } from 'sequelize';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY } from '../lib/process.js';
import { sequelize } from '../lib/sequelize.js';

const { INTEGER, TEXT } = DataTypes;
const define = (name, columns) => sequelize.define(name, columns, { timestamps: false });
const Step = define('step', { input: TEXT });
const Action = define('action', { conversationId: INTEGER, tool: TEXT });
const Execution = define('execution', { actionId: INTEGER, stepId: INTEGER });
Execution.belongsTo(Step);

async function createAction(values, stepId, transaction) {
  const action = await Action.create(values, { transaction });
  await Execution.create({ actionId: action.id, stepId }, { transaction });
  return action;
}

async function listActions(conversationId) {
  const actions = await Action.findAll({ where: { conversationId }, order: ['id'] });
  const where = { actionId: actions.map(({ id }) => id) };
  const executions = await Execution.findAll({ where, include: Step });
  return actions.map(({ id, tool }) => {
    const execution = executions.find(({ actionId }) => actionId === id);
    if (!execution) throw new Error(`action ${id} has no step`);
    return { id, tool, input: execution.step.input };
  });
}

const app = createApp();
app.post('/conversations/:id/actions', async ({ params, body: { tool, input } }, response) => {
  const create = async (transaction) => {
    const step = await Step.create({ input }, { transaction });
    return createAction({ conversationId: params.id, tool }, step.id, transaction);
  };
  const { id } = await (IS_BUGGY ? create() : sequelize.transaction(create));
  response.status(201).json({ id, tool, input });
});
app.get('/conversations/:id/actions', async ({ params }, response) => {
  response.json(await listActions(params.id));
});
listen(app);
