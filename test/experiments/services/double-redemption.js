// Single-use coupons. The bug: two requests can both find that a coupon is unused.
import { randomBytes } from 'node:crypto';

import { connectMongodb } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const coupons = (await connectMongodb()).collection('coupons');

serve({
  async 'POST /coupons'({ body }) {
    const code = randomBytes(5).toString('hex').toUpperCase();
    await coupons.insertOne({
      code,
      percent: body.percent,
      redeemedBy: null,
      issuedAt: new Date(),
    });
    return [201, { code }];
  },
  async 'GET /coupons/:code'({ params: { code } }) {
    const coupon = await coupons.findOne({ code });
    return coupon ? [200, coupon] : [404, { error: 'no such coupon' }];
  },
  async 'POST /coupons/:code/redemptions'({ params: { code }, body }) {
    const coupon = await coupons.findOne({ code });
    if (coupon === null) return [404, { error: 'no such coupon' }];
    if (coupon.redeemedBy !== null) return [409, { error: 'already redeemed' }];
    const { matchedCount } = await coupons.updateOne(
      IS_BUGGY ? { code } : { code, redeemedBy: null },
      { $set: { redeemedBy: body.customer, redeemedAt: new Date() } },
    );
    if (matchedCount === 0) return [409, { error: 'already redeemed' }];
    return [201, { code, percent: coupon.percent }];
  },
});
