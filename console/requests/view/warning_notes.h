// The warnings of one or several requests, grouped by severity.
#pragma once

#include "console/widgets/banner.h"
#include "shared/api/access_request.h"

#include <array>
#include <vector>

namespace sb::console {

struct ShownWarning
{
    Tone tone = Tone::Warning;
    QString text = {};
    /// If several requests are shown, the names of the secrets whose requests have this warning.
    QStringList secrets = {};
};

/// Returns the request's warnings, except the one for an undo, which only repeats the headline.
[[nodiscard]] std::vector<ShownWarning> warningsOf(const api::AccessRequest &request);
/// Returns the distinct warnings of the requests.
[[nodiscard]] std::vector<ShownWarning> warningsOf(const std::vector<api::AccessRequest> &requests);

/// One note for each level, with the most serious first.
class WarningNotes final : public QWidget
{
    Q_OBJECT

public:
    explicit WarningNotes(QWidget *parent);

    /// `total` is the number of requests that are shown. The first note offers `action`.
    void setWarnings(const std::vector<ShownWarning> &warnings, qsizetype total,
                     const QString &action = {});

Q_SIGNALS:
    void actionTriggered();

private:
    std::array<Banner *, 3> m_notes{new Banner(this), new Banner(this), new Banner(this)};
};

} // namespace sb::console
