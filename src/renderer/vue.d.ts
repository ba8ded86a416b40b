/** Fallback type of `.vue` imports for tools that cannot parse them. vue-tsc uses the real types. */
declare module '*.vue' {
  import type { DefineComponent } from 'vue';

  const component: DefineComponent;
  export default component;
}
