@rem The cmd.exe counterpart of `exec`, which `npm start` and `npm run peer` use so that a
@rem POSIX shell passes on stop signals and npm waits for the shutdown.
@%*
