// The question before an access ends early.
#pragma once

#include "console/session/session.h"

#include <QDialog>

namespace sb::console {

/// Returns the open dialog, which deletes itself. `session` must outlive it.
QDialog *askToEndAccess(Session &session, const api::AccessRequest &request, QWidget *parent);

} // namespace sb::console
