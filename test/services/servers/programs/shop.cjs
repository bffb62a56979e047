/** Charges five orders, retrying each until it gets a successful response. */
async function main() {
  for (let order = 1; order <= 5; order += 1)
    for (let isPaid = false; !isPaid;)
      try {
        const response = await fetch('http://payments/v1/charges', {
          method: 'POST',
          headers: { 'content-type': 'application/json', 'idempotency-key': `order-${order}` },
          body: JSON.stringify({ amount: 100 * order }),
        });
        isPaid = response.ok;
        console.log(response.status, await response.text());
      } catch (error) {
        console.log(error.message);
      }
}

main();
