import { testScannedTransactions } from './scanned-transactions.ts';

testScannedTransactions(1000);
