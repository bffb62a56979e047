require('graphile-worker').runMigrations({ connectionString: 'postgres://app@db/postgres' });
