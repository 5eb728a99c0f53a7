// A small company with 40 secrets, three rules, a history and open requests. The manual shows it.
#pragma once

#include "tests/console/support/played_vault.h"

namespace sb::test {

/// `admin` is Ada Lindqvist. `dora` and `emil` ask, `ben` and `carla` are team leads, `samira` and
/// `tomas` are in security, and `grace` audits.
class SampleCompany
{
public:
    /// `broker` must outlive this.
    explicit SampleCompany(BrokerFixture &broker);

    /// Submits a request and returns its ID. `what` has the members about keys.
    QString ask(const QString &who, const QString &ref, const QByteArray &what,
                const QByteArray &why);
    void approve(const QString &request, const QString &who, const QByteArray &body = "{}");

    PlayedVault vault;
    /// Dora's change of shop/prod/database. It lacks the approval of a team lead.
    QString openChange;
    /// Dora's read of billing/prod/payments, whose two values she has not revealed yet.
    QString readyRead;

private:
    void send(const QByteArray &method, const QString &path, const QString &who,
              const QByteArray &body);
    /// Moves all that has happened so far into the past.
    void age(const QByteArray &by);
    /// Approves the request, lets the agent do it, and ages all.
    void finish(const QString &request, const QByteArray &ago);
    void makeSecrets();
    void makeHistory();
    void makeOpenRequests();
    void protectCrm();

    BrokerFixture &m_broker;
};

} // namespace sb::test
