// Overview: Observes which fields of a request the services read, validate and store.

import type { ObservedProcess } from '../../../runtime/index.ts';
import type { Observations } from '../observations.ts';
import { FieldRecorder, type ModuleListener, type PackageWatcher } from './field-recorder.ts';
import { watchMongoose } from './models/mongoose.ts';
import { watchSequelize } from './models/sequelize.ts';
import { watchTypeOrm } from './models/typeorm.ts';
import { attempt } from '../patch.ts';
import { watchAjv } from './validators/ajv.ts';
import { watchClassValidator } from './validators/class-validator.ts';
import { readExpressValidator } from './validators/express-validator.ts';
import { watchJoi } from './validators/joi.ts';
import { watchValibot } from './validators/valibot.ts';
import { watchYup } from './validators/yup.ts';
import { watchZod3 } from './validators/zod-3.ts';
import { watchZod4 } from './validators/zod-4.ts';
import { watchRequests } from './watch-requests.ts';

const WATCHERS: readonly PackageWatcher[] = [
  watchZod3,
  watchZod4,
  watchClassValidator,
  watchJoi,
  watchAjv,
  watchYup,
  watchValibot,
  watchMongoose,
  watchSequelize,
  watchTypeOrm,
];

export class FieldProbe {
  readonly #recorder = new FieldRecorder();

  /** Patches a process before its code runs. Returns the listener for the files that it loads. */
  watch(process: ObservedProcess): ModuleListener {
    const listeners = [
      attempt(() => watchRequests(this.#recorder, process)),
      ...WATCHERS.map((watch) => watch(this.#recorder, process.globals)),
    ];
    return (file, exports) => {
      for (const listener of listeners) attempt(() => listener?.(file, exports));
    };
  }

  takeObservations(): Observations {
    for (const request of this.#recorder.requests)
      attempt(() => {
        readExpressValidator(this.#recorder, request);
      });
    return this.#recorder.take();
  }
}
