// One instance of every dialog, for checks that apply to all of them.
#pragma once

#include "console/session/name_directory.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/seeded_data.h"

#include <vector>

#include <QDialog>

namespace sb::test {

/// Returns dialogs that are not shown yet. A user must be signed in at `fixture`, which contains
/// `data`. `fixture` and `names` must outlive the dialogs.
[[nodiscard]] std::vector<std::unique_ptr<QDialog>>
everyDialog(ConsoleFixture &fixture, console::NameDirectory &names, const SeededData &data);

} // namespace sb::test
