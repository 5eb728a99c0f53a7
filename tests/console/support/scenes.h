// One view of each main page, in the sample company. The manual has their pictures, and a test
// reads their words.
#pragma once

#include "tests/console/support/console_fixture.h"
#include "tests/console/support/sample_company.h"

namespace sb::test {

struct Scene
{
    /// The name of its picture.
    QString name = {};
    QString user = {};
    /// Opens the page and selects a row. The user is signed in.
    void (*arrange)(ConsoleFixture &, SampleCompany &) = nullptr;
};

[[nodiscard]] std::vector<Scene> allScenes();
/// Signs its user in, if necessary, arranges the scene and waits for its data.
void showScene(const Scene &scene, ConsoleFixture &fixture, SampleCompany &company);

} // namespace sb::test
