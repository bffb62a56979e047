setInterval(() => {}, 10_000);
