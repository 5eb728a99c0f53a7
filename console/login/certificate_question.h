// Asks whether an untrusted certificate of a server may be used. Shows the expected and the
// received fingerprint.
#pragma once

#include "console/session/connection_profile.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_list.h"

#include <QCheckBox>
#include <QSslCertificate>

namespace sb::console {

class CertificateQuestion : public QWidget
{
    Q_OBJECT

public:
    explicit CertificateQuestion(QWidget *parent = nullptr);

    void ask(const ConnectionProfile &profile, const QSslCertificate &shown);

    /// Returns the heading for the question.
    [[nodiscard]] static QString titleFor(const ConnectionProfile &profile);

    /// True when the user has confirmed the fingerprint.
    [[nodiscard]] bool isConfirmed() const { return m_compared->isChecked(); }

Q_SIGNALS:
    void confirmedChanged(bool isConfirmed);

private:
    Banner *m_warning;
    FactList *m_facts;
    QCheckBox *m_compared;
};

} // namespace sb::console
