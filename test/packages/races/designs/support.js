import express from 'express';
import Redis from 'ioredis';

export const IS_BUGGY = process.env.VARIANT === 'buggy';
export const redis = new Redis('redis://cache').on('error', () => {});
export const app = express().use(express.json());
export const server = app.listen(3000);
