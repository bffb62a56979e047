import { type Effect, type ReservationStore } from '../reservation-store.ts';
import { Service } from '../service.ts';

type StoreClass = new (
  balance: number,
  stock: number,
  onEffect: (gid: string, effect: Effect) => void,
) => ReservationStore;

/** Returns a service class that uses a different reservation store. */
export function withStore(storeClass: StoreClass): typeof Service {
  return class extends Service {
    protected override createStore(
      ...parameters: ConstructorParameters<StoreClass>
    ): ReservationStore {
      return new storeClass(...parameters);
    }
  };
}
