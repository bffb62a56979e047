import { SagaBuilder, SagaExecutionFailed } from 'node-sagas';

export const coordinator = ({ participants }) => ({
  async transfer({ branches }) {
    const builder = new SagaBuilder();
    for (const branch of branches)
      builder
        .step(branch.account)
        .invoke(() => participants.apply(branch))
        .withCompensation(() => participants.compensate(branch));
    try {
      await builder.build().execute();
      return true;
    } catch (error) {
      if (error instanceof SagaExecutionFailed) return false;
      throw error;
    }
  },
});
